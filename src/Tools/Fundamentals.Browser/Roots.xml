<linker>
  <!-- What cells call, and what the checks compiled into them do. -->
  <assembly fullname="Fundamentals.Notebooks">
    <type fullname="Fundamentals.Notebooks.Display.*" />
    <type fullname="Fundamentals.Notebooks.Session.Checkpoint" />
    <type fullname="Fundamentals.Notebooks.Session.CellScope" />
    <type fullname="Fundamentals.Notebooks.Session.LineProbe" />
  </assembly>
  <!-- Plotly.NET's runtime. Formatting and equality use reflection; async, quotations and queries aren't needed. -->
  <assembly fullname="FSharp.Core">
    <type fullname="Microsoft.FSharp.Collections.*" />
    <type fullname="Microsoft.FSharp.Core.*" />
    <type fullname="Microsoft.FSharp.Reflection.*" />
    <type fullname="Microsoft.FSharp.Text.*" />
  </assembly>
  <!-- What a cell catches. -->
  <assembly fullname="Microsoft.Data.Sqlite">
    <type fullname="Microsoft.Data.Sqlite.SqliteException">
      <property name="SqliteErrorCode" />
      <property name="SqliteExtendedErrorCode" />
    </type>
  </assembly>
  <!-- The caches that chapter 15 uses. -->
  <assembly fullname="Microsoft.Extensions.Caching.Abstractions">
    <type fullname="Microsoft.Extensions.Caching.Hybrid.HybridCache*" />
    <type fullname="Microsoft.Extensions.Caching.Memory.*" />
  </assembly>
  <assembly fullname="Microsoft.Extensions.Caching.Memory">
    <type fullname="Microsoft.Extensions.Caching.Memory.MemoryCache" />
    <type fullname="Microsoft.Extensions.Caching.Memory.MemoryCacheOptions" />
  </assembly>
  <!-- What a cell logs with, and how it samples traces. -->
  <assembly fullname="Microsoft.Extensions.Logging.Abstractions">
    <type fullname="Microsoft.Extensions.Logging.ILogger" />
    <type fullname="Microsoft.Extensions.Logging.LoggerExtensions" />
    <type fullname="Microsoft.Extensions.Logging.LogLevel" />
  </assembly>
  <assembly fullname="OpenTelemetry">
    <type fullname="OpenTelemetry.Trace.*Sampler" />
    <type fullname="OpenTelemetry.Trace.Sampling*" />
  </assembly>
  <!-- Of a large library, what a chapter on protocols may want. -->
  <assembly fullname="System.Security.Cryptography">
    <type fullname="System.Security.Cryptography.CryptographicOperations" />
    <type fullname="System.Security.Cryptography.HashAlgorithmName" />
    <type fullname="System.Security.Cryptography.HMACSHA256" />
    <type fullname="System.Security.Cryptography.HMACSHA512" />
    <type fullname="System.Security.Cryptography.RandomNumberGenerator" />
    <type fullname="System.Security.Cryptography.SHA1" />
    <type fullname="System.Security.Cryptography.SHA256" />
    <type fullname="System.Security.Cryptography.SHA512" />
  </assembly>
</linker>
