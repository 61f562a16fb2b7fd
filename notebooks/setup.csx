// The first cell of every chapter imports this file. It loads the course's libraries and the namespaces that chapters use.
// If a library is missing, run `dotnet build -c Release` in a checkout, or `init` again in a workspace.
#r "../artifacts/bin/Fundamentals.Exercises/Fundamentals.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Fundamentals.Charts.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Fundamentals.Controls.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Fundamentals.Core.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Fundamentals.Exercises.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Fundamentals.Integrations.dll"
#r "../artifacts/bin/Fundamentals.Exercises/MessagePack.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Microsoft.Data.Sqlite.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Microsoft.Extensions.Caching.Memory.dll"
#r "../artifacts/bin/Fundamentals.Exercises/OpenTelemetry.dll"
#r "../artifacts/bin/Fundamentals.Exercises/OpenTelemetry.Api.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Polly.Core.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Plotly.NET.dll"
#r "../artifacts/bin/Fundamentals.Exercises/Plotly.NET.CSharp.dll"
#r "../artifacts/bin/Fundamentals.Exercises/System.IO.Hashing.dll"
// Plotly.NET needs a newer version than the one that .NET Interactive has.
#r "../artifacts/bin/Fundamentals.Exercises/FSharp.Core.dll"
// Belongs to .NET, but .NET Interactive does not know it unasked.
#r "System.Net.Http.Json"
using Fundamentals.Byzantine;
using Fundamentals.Charts;
using Fundamentals.Checkers;
using Fundamentals.Clocks;
using Fundamentals.Consensus;
using Fundamentals.Controls;
using Fundamentals.Crdts;
using Fundamentals.Exercises;
using Fundamentals.FailureDetection;
using Fundamentals.Faults;
using Fundamentals.Histories;
using Fundamentals.Integrations;
using Fundamentals.Messaging;
using Fundamentals.Networking;
using Fundamentals.Partitioning;
using Fundamentals.Replication;
using Fundamentals.Serving;
using Fundamentals.Simulator;
using Fundamentals.Tracing;
using Fundamentals.Transactions;
using Microsoft.Data.Sqlite;
using System.IO;
using System.Net.Http;
using System.Net.Http.Json;
using System.Threading;
using static Fundamentals.Controls.ControlPanel;

// Numbers look as in the text of the chapters, also where people write them with a comma.
System.Globalization.CultureInfo.DefaultThreadCurrentCulture = System.Globalization.CultureInfo.InvariantCulture;
ChartFormatter.Register();
ExerciseFormatter.Register();
