using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>
/// Chapter 15's database, which holds the price of one book. It responds to <see cref="GetPrice"/> and
/// <see cref="SetPrice"/> with the current <see cref="PriceRow"/>, and copies each write to its replica, if it has one.
/// </summary>
/// <remarks>A request takes effect when it arrives, so the link's latency decides how long a query takes.</remarks>
/// <param name="replica">The name of another <see cref="PriceDatabase"/> that receives every write.</param>
public sealed class PriceDatabase(string? replica = null) : IDurable, IHasState
{
    /// <summary>Gets the current row, which starts at 20 EUR and version 1.</summary>
    public PriceRow Row { get; private set; } = new(20, 1);

    /// <summary>Gets the number of <see cref="GetPrice"/> requests so far.</summary>
    public int Reads { get; private set; }

    /// <summary>Gets the number of <see cref="SetPrice"/> requests so far.</summary>
    public int Writes { get; private set; }

    /// <summary>Describes the database by its row, of which a cache or a replica may hold a copy.</summary>
    public NodeState DescribeState() => NodeState.Replica(Row.ToString());

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The message is none of the three that the database handles.</exception>
    public void Receive(INode node, Message message)
    {
        ArgumentNullException.ThrowIfNull(node);
        ArgumentNullException.ThrowIfNull(message);
        switch (message.Body)
        {
            case GetPrice:
                Reads++;
                node.Reply(message, Row);
                break;
            case SetPrice write:
                Writes++;
                Row = new(write.Euros, Row.Version + 1);
                if (replica is not null)
                    node.Send(replica, Row);
                node.Reply(message, Row);
                break;
            case PriceRow replicated:
                Row = replicated.Version > Row.Version ? replicated : Row;
                break;
            default:
                throw new ArgumentException(
                    $"{node.Name} received {message.Body}. Send it GetPrice or SetPrice.", nameof(message));
        }
    }
}

/// <summary>Reads the price from a <see cref="PriceDatabase"/>.</summary>
public sealed record GetPrice;

/// <summary>Changes the price in a <see cref="PriceDatabase"/>.</summary>
/// <param name="Euros">The new price.</param>
public sealed record SetPrice(int Euros);

/// <summary>A price and its version.</summary>
/// <param name="Euros">The price.</param>
/// <param name="Version">A number that the database increments with every write.</param>
public sealed record PriceRow(int Euros, int Version)
{
    /// <summary>Returns the label shown in diagrams, such as "20 EUR (v1)".</summary>
    public override string ToString() => $"{Euros} EUR (v{Version})";
}
