using Npgsql;

namespace Shop.Tests;

/// <summary>A story shows what an update sets, also in a column that the learner has added.</summary>
public sealed class AssignmentsTests
{
    private static readonly DateTimeOffset Now = new(2030, 1, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(@"UPDATE ""Outbox"" AS ""o"" SET ""IsClaimed"" = 1 WHERE ""o"".""Id"" = 7", "IsClaimed = 1")]
    [InlineData(@"UPDATE ""Outbox"" SET ""Owner"" = NULL, ""Note"" = 'a, b';", "Owner = NULL; Note = a, b")]
    [InlineData(@"UPDATE ""Products"" AS p SET ""Stock"" = p.""Stock"" - @copies", "Stock = Stock - 2")]
    [InlineData("update outbox set until = @soon, owner = @owner returning id", "until = now + 5 min; owner = A-<id>")]
    [InlineData("UPDATE products SET stock = max(0, stock - 1), price = 1.5", "stock = ...; price = 1.5")]
    [InlineData("DELETE FROM outbox WHERE id = @copies", "")]
    public void Describe_GivenACommand_ListsWhatItSets(string sql, string expected)
    {
        using var command = new NpgsqlCommand(sql);
        command.Parameters.AddWithValue("copies", 2);
        command.Parameters.AddWithValue("@soon", Now.UtcDateTime.AddMinutes(5));
        command.Parameters.AddWithValue("owner", $"A-{Guid.NewGuid()}");

        Assert.Equal(expected, string.Join("; ", Assignments.Describe(command, Now)));
    }
}
