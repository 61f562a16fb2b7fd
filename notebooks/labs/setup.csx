// The first cell of every lab imports this file after that of the chapters: real systems on this machine, and their clients.
#r "../../artifacts/bin/Fundamentals.Labs/Fundamentals.Labs.dll"
#r "../../artifacts/bin/Fundamentals.Labs/Npgsql.dll"
#r "../../artifacts/bin/Fundamentals.Labs/StackExchange.Redis.dll"
using Fundamentals.Labs;
using Npgsql;
using StackExchange.Redis;
using Stopwatch = System.Diagnostics.Stopwatch;
