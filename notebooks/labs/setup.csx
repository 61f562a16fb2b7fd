// Every lab imports this file after ../setup.csx. It adds the lab library and the database clients.
#r "../../artifacts/bin/Fundamentals.Labs/Fundamentals.Labs.dll"
#r "../../artifacts/bin/Fundamentals.Labs/Microsoft.EntityFrameworkCore.dll"
#r "../../artifacts/bin/Fundamentals.Labs/Microsoft.EntityFrameworkCore.Abstractions.dll"
#r "../../artifacts/bin/Fundamentals.Labs/Microsoft.EntityFrameworkCore.Relational.dll"
#r "../../artifacts/bin/Fundamentals.Labs/Npgsql.dll"
#r "../../artifacts/bin/Fundamentals.Labs/Npgsql.EntityFrameworkCore.PostgreSQL.dll"
#r "../../artifacts/bin/Fundamentals.Labs/StackExchange.Redis.dll"
using Fundamentals.Labs;
using Npgsql;
using StackExchange.Redis;
using Stopwatch = System.Diagnostics.Stopwatch;
