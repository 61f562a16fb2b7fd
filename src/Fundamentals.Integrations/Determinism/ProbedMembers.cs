namespace Fundamentals.Integrations;

/// <summary>The members of .NET and our dependencies that can use the wall clock or unseeded randomness.</summary>
internal static class ProbedMembers
{
    public const string All =
        Clocks + Timers + Waits + Threads + Randomness + Cryptography + Hashes + Libraries + Indirect;

    /// <summary>Groups that are probed only once a notebook mentions one of the words after "when".</summary>
    public const string Optional = Keys + Dates + OutsideWorld + Opaque + Reflection + Collections;

    private const string Clocks = """
        static System.DateTime Now UtcNow Today
        static System.DateTimeOffset Now UtcNow
        static System.Environment TickCount TickCount64 CpuUsage
        static System.GC GetTotalPauseDuration
        static System.TimeProvider System
        receiver System.TimeProvider GetUtcNow GetLocalNow GetTimestamp GetElapsedTime CreateTimer
        base System.TimeProvider GetUtcNow GetTimestamp CreateTimer
        static System.Diagnostics.Stopwatch StartNew GetTimestamp GetElapsedTime
        receiver System.Diagnostics.Stopwatch Start Restart Stop Elapsed ElapsedMilliseconds ElapsedTicks
        result System.Diagnostics.Process StartTime TotalProcessorTime UserProcessorTime PrivilegedProcessorTime
        result System.Diagnostics.Process Start ExitTime
        result System.Diagnostics.ProcessThread StartTime TotalProcessorTime UserProcessorTime PrivilegedProcessorTime
        result System.Diagnostics.Activity Start AddException
        new System.Diagnostics.ActivityEvent
        result System.Diagnostics.ActivitySource StartActivity

        """;

    private const string Timers = """
        static System.Threading.Thread Sleep
        static System.Threading.Tasks.Task Delay
        result System.Threading.Tasks.Task WaitAsync WhenAny
        argument System.Threading.Tasks.Task Delay WaitAsync
        receiver System.Threading.Tasks.Task IsCompleted IsCompletedSuccessfully
        new System.Threading.CancellationTokenSource
        receiver System.Threading.CancellationTokenSource CancelAfter Token IsCancellationRequested
        receiver System.Threading.CancellationToken IsCancellationRequested ThrowIfCancellationRequested Register
        new System.Threading.Timer
        receiver System.Threading.Timer Change
        receiver System.Threading.ITimer Change
        new System.Timers.Timer
        receiver System.Timers.Timer Start
        assigned System.Timers.Timer Enabled
        receiver System.Threading.PeriodicTimer WaitForNextTickAsync
        static System.Threading.ThreadPool RegisterWaitForSingleObject UnsafeRegisterWaitForSingleObject

        """;

    private const string Waits = """
        outcome System.Threading.Tasks.Task Wait WaitAll WaitAny
        outcome System.Threading.SemaphoreSlim Wait WaitAsync
        outcome System.Threading.ManualResetEventSlim Wait
        outcome System.Threading.CountdownEvent Wait
        outcome System.Threading.Barrier SignalAndWait
        outcome System.Threading.WaitHandle WaitOne WaitAll WaitAny SignalAndWait
        outcome System.Threading.Monitor TryEnter Wait
        outcome System.Threading.Lock TryEnter
        outcome System.Threading.SpinLock TryEnter
        outcome System.Threading.SpinWait SpinUntil
        outcome System.Threading.Thread Join
        outcome System.Threading.ReaderWriterLockSlim TryEnterReadLock TryEnterWriteLock TryEnterUpgradeableReadLock
        outcome System.Collections.Concurrent.BlockingCollection TryAdd TryTake TryAddToAny TryTakeFromAny
        outcome System.Diagnostics.Process WaitForExit

        """;

    private const string Threads = """
        static System.Threading.Tasks.Task Run Yield WhenEach
        result System.Threading.Tasks.Task Start ContinueWith
        argument System.Threading.Tasks.Task ContinueWith
        result System.Threading.Tasks.TaskFactory StartNew ContinueWhenAll ContinueWhenAny
        static System.Threading.Tasks.Parallel For ForEach ForAsync ForEachAsync Invoke
        result System.Linq.ParallelEnumerable AsParallel
        result System.Threading.Thread Start
        static System.Threading.ThreadPool QueueUserWorkItem UnsafeQueueUserWorkItem
        result System.Threading.CancellationTokenSource CancelAsync
        result System.ComponentModel.BackgroundWorker RunWorkerAsync
        new System.Progress

        """;

    private const string Randomness = """
        static System.Guid NewGuid CreateVersion7
        static System.IO.Path GetRandomFileName GetTempFileName
        static System.IO.Directory CreateTempSubdirectory
        static System.Diagnostics.ActivityTraceId CreateRandom
        static System.Diagnostics.ActivitySpanId CreateRandom
        static System.Random Shared
        new System.Random
        argument System.Random .ctor
        receiver System.Random Next NextInt64 NextDouble NextSingle NextBytes Shuffle GetItems GetString GetHexString
        receiver System.Random Sample
        bare System.Random Next
        base System.Random .ctor Next NextInt64 NextDouble NextSingle NextBytes Sample
        result System.Linq.Enumerable Shuffle
        result System.Linq.Queryable Shuffle
        result System.Linq.AsyncEnumerable Shuffle

        """;

    private const string Cryptography = """
        static System.Security.Cryptography.RandomNumberGenerator GetInt32 GetBytes Fill Shuffle
        static System.Security.Cryptography.RandomNumberGenerator GetItems GetString GetHexString
        receiver System.Security.Cryptography.RandomNumberGenerator GetBytes GetNonZeroBytes
        receiver System.Security.Cryptography.SymmetricAlgorithm GenerateKey GenerateIV IV
        outcome System.Security.Cryptography.RSA Create
        outcome System.Security.Cryptography.DSA Create
        outcome System.Security.Cryptography.ECDsa Create
        outcome System.Security.Cryptography.ECDiffieHellman Create
        result System.Security.Cryptography.RSA Encrypt TryEncrypt
        result System.Security.Cryptography.ECDsa SignData SignHash TrySignData TrySignHash
        result System.Security.Cryptography.ECAlgorithm GenerateKey

        """;

    private const string Hashes = """
        receiver System.Object GetHashCode
        receiver System.ValueType GetHashCode
        receiver System.ValueTuple GetHashCode
        result System.String GetHashCode
        result System.StringComparer GetHashCode
        result System.Globalization.CompareInfo GetHashCode
        receiver System.Collections.Generic.EqualityComparer GetHashCode
        argument System.Collections.Generic.EqualityComparer GetHashCode
        receiver System.Collections.Generic.IEqualityComparer GetHashCode
        argument System.Collections.Generic.IEqualityComparer GetHashCode
        static System.Runtime.CompilerServices.RuntimeHelpers GetHashCode
        static System.HashCode Combine
        result System.HashCode ToHashCode

        """;

    private const string Libraries = """
        receiver Polly.ResiliencePipeline Execute ExecuteAsync ExecuteOutcomeAsync
        receiver System.Net.Http.HttpClient Send SendAsync GetAsync PostAsync PutAsync PatchAsync DeleteAsync
        receiver System.Net.Http.HttpClient GetStringAsync GetByteArrayAsync GetStreamAsync
        receiver System.Net.Http.HttpMessageInvoker Send SendAsync
        new System.Net.Http.MultipartContent
        new System.Net.Http.MultipartFormDataContent
        receiver System.Net.Http.Json.HttpClientJsonExtensions GetFromJsonAsAsyncEnumerable
        receiver System.Net.Http.Json.HttpClientJsonExtensions GetFromJsonAsync DeleteFromJsonAsync
        receiver System.Net.Http.Json.HttpClientJsonExtensions PostAsJsonAsync PutAsJsonAsync PatchAsJsonAsync
        receiver System.Threading.RateLimiting.RateLimiter AttemptAcquire AcquireAsync
        receiver System.Threading.RateLimiting.PartitionedRateLimiter AttemptAcquire AcquireAsync
        new System.Threading.RateLimiting.FixedWindowRateLimiter
        new System.Threading.RateLimiting.SlidingWindowRateLimiter
        new System.Threading.RateLimiting.TokenBucketRateLimiter
        static System.Threading.RateLimiting.RateLimitPartition GetFixedWindowLimiter GetSlidingWindowLimiter
        static System.Threading.RateLimiting.RateLimitPartition GetTokenBucketLimiter
        receiver Microsoft.Extensions.Caching.Memory.MemoryCache TryGetValue
        receiver Microsoft.Extensions.Caching.Memory.IMemoryCache TryGetValue
        receiver Microsoft.Extensions.Caching.Memory.CacheExtensions Get TryGetValue GetOrCreate GetOrCreateAsync
        receiver Microsoft.Extensions.Caching.Hybrid.HybridCache GetOrCreateAsync

        """;

    private const string Indirect = """
        receiver System.Reflection.MethodBase Invoke
        argument System.Reflection.MethodBase Invoke
        receiver System.Reflection.ConstructorInfo Invoke
        receiver System.Reflection.PropertyInfo GetValue
        argument System.Reflection.PropertyInfo GetValue
        receiver System.Linq.Expressions.Expression Compile
        receiver System.Linq.Expressions.LambdaExpression Compile

        """;

    private const string Keys = """
        when RSA RSACryptoServiceProvider DSA ECDsa ECDiffieHellman Aes TripleDES SymmetricAlgorithm
        bare System.Security.Cryptography.RSA Create
        bare System.Security.Cryptography.DSA Create
        bare System.Security.Cryptography.ECDsa Create
        bare System.Security.Cryptography.ECDiffieHellman Create
        new System.Security.Cryptography.RSACryptoServiceProvider
        receiver System.Security.Cryptography.AsymmetricAlgorithm FromXmlString ToXmlString ImportFromPem
        receiver System.Security.Cryptography.AsymmetricAlgorithm ImportFromEncryptedPem ImportSubjectPublicKeyInfo
        receiver System.Security.Cryptography.AsymmetricAlgorithm ImportPkcs8PrivateKey ImportEncryptedPkcs8PrivateKey
        receiver System.Security.Cryptography.AsymmetricAlgorithm ExportPkcs8PrivateKey ExportPkcs8PrivateKeyPem
        receiver System.Security.Cryptography.AsymmetricAlgorithm ExportSubjectPublicKeyInfo
        receiver System.Security.Cryptography.AsymmetricAlgorithm ExportSubjectPublicKeyInfoPem
        receiver System.Security.Cryptography.RSA ImportParameters ImportRSAPrivateKey ImportRSAPublicKey
        receiver System.Security.Cryptography.RSA ExportParameters ExportRSAPrivateKey ExportRSAPublicKey
        receiver System.Security.Cryptography.RSA ExportRSAPrivateKeyPem ExportRSAPublicKeyPem
        receiver System.Security.Cryptography.RSA SignData SignHash TrySignData TrySignHash
        argument System.Security.Cryptography.RSA SignData SignHash TrySignData TrySignHash
        receiver System.Security.Cryptography.DSA ImportParameters ExportParameters
        result System.Security.Cryptography.DSA SignData CreateSignature TrySignData TryCreateSignature
        result System.Security.Cryptography.AsymmetricAlgorithm ExportEncryptedPkcs8PrivateKey
        result System.Security.Cryptography.AsymmetricAlgorithm ExportEncryptedPkcs8PrivateKeyPem
        argument System.Security.Cryptography.SymmetricAlgorithm EncryptCbc EncryptCfb EncryptEcb
        receiver System.Security.Cryptography.ECAlgorithm ImportParameters ImportECPrivateKey
        receiver System.Security.Cryptography.ECAlgorithm ExportParameters ExportECPrivateKey ExportECPrivateKeyPem
        receiver System.Security.Cryptography.ECDiffieHellman PublicKey DeriveKeyMaterial DeriveRawSecretAgreement
        receiver System.Security.Cryptography.ECDiffieHellman DeriveKeyFromHash DeriveKeyFromHmac
        receiver System.Security.Cryptography.SymmetricAlgorithm Key EncryptCbc EncryptCfb EncryptEcb
        receiver System.Security.Cryptography.SymmetricAlgorithm TryEncryptCbc TryEncryptCfb TryEncryptEcb
        bare System.Security.Cryptography.SymmetricAlgorithm CreateEncryptor
        when Rfc2898DeriveBytes X509Certificate X509Certificate2 X509CertificateLoader
        outcome System.Security.Cryptography.Rfc2898DeriveBytes .ctor
        result System.Security.Cryptography.X509Certificates.X509Certificate ExportPkcs12
        result System.Security.Cryptography.X509Certificates.X509Certificate2 Verify
        when HMACMD5 HMACSHA1 HMACSHA256 HMACSHA384 HMACSHA512 HMACSHA3_256 HMACSHA3_384 HMACSHA3_512
        bare System.Security.Cryptography.HMACMD5 .ctor
        bare System.Security.Cryptography.HMACSHA3_256 .ctor
        bare System.Security.Cryptography.HMACSHA3_384 .ctor
        bare System.Security.Cryptography.HMACSHA3_512 .ctor
        bare System.Security.Cryptography.HMACSHA1 .ctor
        bare System.Security.Cryptography.HMACSHA256 .ctor
        bare System.Security.Cryptography.HMACSHA384 .ctor
        bare System.Security.Cryptography.HMACSHA512 .ctor

        """;

    private const string Dates = """
        when DateTime DateTimeOffset DateOnly ToDateTime ToDateTimeOffset IParsable ISpanParsable
        argument System.IParsable Parse TryParse
        argument System.ISpanParsable Parse TryParse
        argument System.DateTime Parse TryParse ParseExact TryParseExact
        argument System.DateTimeOffset Parse TryParse ParseExact TryParseExact
        argument System.DateOnly Parse TryParse ParseExact TryParseExact
        argument System.Convert ToDateTime
        argument System.Xml.XmlConvert ToDateTime ToDateTimeOffset
        when CancellationTokenSource Stopwatch
        read System.Threading.CancellationToken
        read System.Threading.CancellationTokenSource
        read System.Diagnostics.Stopwatch
        receiver System.Diagnostics.Stopwatch ToString
        receiver System.Threading.CancellationToken UnsafeRegister WaitHandle
        when AsQueryable IQueryable
        read System.Linq.IQueryable
        read System.Linq.IOrderedQueryable
        read System.Linq.Expressions.Expression
        when TaskStatus
        receiver System.Threading.Tasks.Task Status
        when ISystemClock SystemClock
        receiver Microsoft.Extensions.Internal.ISystemClock UtcNow
        receiver Microsoft.Extensions.Internal.SystemClock UtcNow
        when AddOpenTelemetry MetricPoint GetMetricPoints
        receiver Microsoft.Extensions.Logging.ILogger Log
        receiver Microsoft.Extensions.Logging.LoggerExtensions Log LogTrace LogDebug LogInformation LogWarning
        receiver Microsoft.Extensions.Logging.LoggerExtensions LogError LogCritical
        result OpenTelemetry.Metrics.MetricPoint StartTime EndTime
        when ZipArchive ZipFile
        result System.IO.Compression.ZipArchive CreateEntry
        when UniqueId ContentId CorrelationManager MonitoringTotalProcessorTime Dataflow
        bare System.Xml.UniqueId .ctor
        result System.Net.Mail.AttachmentBase ContentId
        bare System.Diagnostics.CorrelationManager StartLogicalOperation
        result System.AppDomain MonitoringTotalProcessorTime
        result System.Threading.Tasks.Dataflow.DataflowBlock Receive ReceiveAsync

        """;

    // These types read the clock, draw random numbers or talk to the outside world in too many ways to list.
    private const string Opaque = """
        when NetworkInformation
        result System.Net.NetworkInformation.Ping Send SendAsync SendPingAsync
        when FSharp
        static Microsoft.FSharp.Control.FSharpAsync Sleep
        static Microsoft.FSharp.Collections.ListModule RandomChoice RandomChoices RandomSample RandomShuffle
        static Microsoft.FSharp.Collections.SeqModule RandomChoice RandomChoices RandomSample RandomShuffle
        static Microsoft.FSharp.Collections.ArrayModule RandomChoice RandomChoices RandomSample RandomShuffle
        static Microsoft.FSharp.Collections.ArrayModule RandomShuffleInPlace
        when SQLitePCL
        result SQLitePCL.raw sqlite3_exec sqlite3_step
        when TransportCost
        result Fundamentals.Exercises.TransportCost MeasureMicroseconds
        when Sockets
        any System.Net Dns HttpListener HttpListenerRequest HttpListenerResponse WebClient WebRequest HttpWebRequest
        any System.Net FtpWebRequest HttpWebResponse ServicePointManager Cookie CookieCollection CookieContainer
        any System.Net.Sockets Socket SocketTaskExtensions TcpClient TcpListener UdpClient NetworkStream
        any System.Net.Security SslStream SslStreamCertificateContext NegotiateStream NegotiateAuthentication
        any System.Net.WebSockets WebSocket ClientWebSocket WebSocketStream
        any System.Net.Quic QuicConnection QuicListener QuicStream
        any System.Net.Mail SmtpClient
        any System.IO.Pipes NamedPipeClientStream NamedPipeServerStream
        any System.IO FileSystemWatcher
        any System.Formats.Tar TarFile TarEntry PaxTarEntry GnuTarEntry UstarTarEntry V7TarEntry
        any System.Transactions TransactionScope CommittableTransaction
        any System.Threading ReaderWriterLock
        any System.Threading.Tasks.Dataflow ActionBlock TransformBlock TransformManyBlock
        any System.Runtime JitInfo
        any System.Diagnostics TraceEventCache
        any System.Diagnostics.Tracing EventWrittenEventArgs
        any System.Reflection.Metadata BlobContentId
        any System.Security.Cryptography MLKem MLDsa SlhDsa CompositeMLDsa DSACryptoServiceProvider
        any System.Security.Cryptography RSAOpenSsl DSAOpenSsl ECDsaOpenSsl ECDiffieHellmanOpenSsl
        any System.Security.Cryptography RSACng DSACng ECDsaCng ECDiffieHellmanCng
        any System.Security.Cryptography.X509Certificates CertificateRequest CertificateRevocationListBuilder
        any System.Security.Cryptography.X509Certificates X509Chain X509ChainPolicy
        any Microsoft.VisualBasic DateAndTime VBMath

        """;

    private const string OutsideWorld = """
        when File FileStream StreamReader
        argument System.IO.File Open OpenRead OpenText OpenHandle ReadAllBytes ReadAllText ReadAllLines ReadLines
        argument System.IO.FileStream .ctor
        argument System.IO.StreamReader .ctor
        when File Directory FileInfo DirectoryInfo FileSystemInfo
        static System.IO.File GetCreationTime GetLastWriteTime GetLastAccessTime
        static System.IO.File GetCreationTimeUtc GetLastWriteTimeUtc GetLastAccessTimeUtc
        static System.IO.Directory GetCreationTime GetLastWriteTime GetLastAccessTime
        static System.IO.Directory GetCreationTimeUtc GetLastWriteTimeUtc GetLastAccessTimeUtc
        result System.IO.FileSystemInfo CreationTime LastWriteTime LastAccessTime
        result System.IO.FileSystemInfo CreationTimeUtc LastWriteTimeUtc LastAccessTimeUtc
        when DllImport DllImportAttribute
        calls extern
        when SqliteConnection SqliteCommand DbConnection DbCommand IDbConnection IDbCommand Npgsql
        receiver System.Data.IDbCommand ExecuteNonQuery ExecuteScalar ExecuteReader
        receiver System.Data.Common.DbCommand ExecuteNonQuery ExecuteScalar ExecuteReader
        receiver System.Data.Common.DbCommand ExecuteNonQueryAsync ExecuteScalarAsync ExecuteReaderAsync
        receiver Microsoft.Data.Sqlite.SqliteCommand ExecuteReader ExecuteReaderAsync
        receiver Npgsql.NpgsqlCommand ExecuteReader ExecuteReaderAsync

        """;

    private const string Reflection = """
        when CreateDelegate GetDelegateForFunctionPointer InvokeMember MethodInvoker
        result System.Reflection.MethodInfo CreateDelegate
        static System.Delegate CreateDelegate
        static System.Runtime.InteropServices.Marshal GetDelegateForFunctionPointer
        receiver System.Type InvokeMember
        receiver System.Reflection.MethodInvoker Invoke
        when Load LoadFile LoadFrom UnsafeLoadFrom LoadFromAssemblyPath LoadFromStream
        static System.Reflection.Assembly Load LoadFile LoadFrom UnsafeLoadFrom
        result System.Runtime.Loader.AssemblyLoadContext LoadFromAssemblyPath LoadFromStream
        when ILGenerator GetILGenerator
        argument System.Reflection.Emit.ILGenerator Emit EmitCall

        """;

    // A helper that takes one of the interfaces may be compiled before the notebook mentions such a collection.
    private const string Collections = """
        when IEnumerable ICollection IReadOnlyCollection IDictionary IReadOnlyDictionary ISet IReadOnlySet
        calls enumerate
        when IImmutableSet IImmutableDictionary
        calls enumerate
        when ConcurrentDictionary Hashtable HybridDictionary StringDictionary
        calls enumerate
        unordered System.Collections.Specialized.HybridDictionary GetEnumerator
        unordered System.Collections.Specialized.StringDictionary GetEnumerator
        unordered System.Collections.Concurrent.ConcurrentDictionary GetEnumerator
        unordered System.Collections.Hashtable GetEnumerator
        when ImmutableHashSet ImmutableDictionary ToImmutableHashSet ToImmutableDictionary
        calls enumerate
        unordered System.Collections.Immutable.ImmutableHashSet GetEnumerator
        unordered System.Collections.Immutable.ImmutableDictionary GetEnumerator
        unordered System.Collections.Immutable.Builder GetEnumerator
        when FrozenSet FrozenDictionary ToFrozenSet ToFrozenDictionary
        calls enumerate
        unordered System.Collections.Frozen.FrozenSet GetEnumerator
        unordered System.Collections.Frozen.FrozenDictionary GetEnumerator

        """;

    private static readonly HashSet<string> OpaqueTypes =
        [.. from words in Lines() where words[0] == "any" from type in words[2..] select type];

    /// <summary>Tells whether every member of the listed type with this name is probed.</summary>
    public static bool IsOpaque(ReadOnlySpan<char> type) =>
        OpaqueTypes.GetAlternateLookup<ReadOnlySpan<char>>().Contains(type);

    /// <summary>Does the same for any type, whose name may only happen to match.</summary>
    public static bool IsOpaque(Type type) =>
        IsOpaque(type.Name.Split('`')[0]) && Lines().Any(words => words[0] == "any" && words[1] == type.Namespace);

    /// <summary>Splits both lists into lines of words: a kind, a type and members.</summary>
    public static IEnumerable<string[]> Lines() => (All + Optional).Split('\n')
        .Select(line => line.Split(' ', StringSplitOptions.TrimEntries))
        .Where(words => words.Length >= 2);
}
