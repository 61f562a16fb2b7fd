namespace Fundamentals.Checkers;

/// <summary>
/// How an object behaves when it is used by one client at a time: what a history of many clients is held against. States
/// must be immutable values.
/// </summary>
/// <typeparam name="TState">What the object remembers.</typeparam>
public interface IModel<TState>
    where TState : notnull
{
    /// <summary>Gets what the object is called, such as <c>register</c>.</summary>
    string Name { get; }

    /// <summary>Gets the state before the first operation.</summary>
    TState Initial { get; }

    /// <summary>Gets what tells states apart. Default: the type's own equality.</summary>
    IEqualityComparer<TState> Equality => EqualityComparer<TState>.Default;

    /// <summary>
    /// Does one operation. An operation of unknown outcome has no output to compare with, and must always be possible:
    /// where it would have been refused it leaves the state as it is.
    /// </summary>
    /// <param name="state">The state before it.</param>
    /// <param name="operation">The operation, of outcome Ok or Unknown.</param>
    /// <param name="next">The state after it.</param>
    /// <returns>False if the object would not have given this output in this state.</returns>
    /// <exception cref="UnsuitableHistoryException">The model does not know this kind of operation.</exception>
    bool TryStep(TState state, Operation operation, out TState next);

    /// <summary>
    /// Tells whether an operation changes nothing, in whichever state it happens. A search places such operations as soon
    /// as it can and never comes back to them: say true where it is true. Default: false.
    /// </summary>
    /// <param name="operation">The operation.</param>
    bool IsReadOnly(Operation operation) => false;

    /// <summary>Gets a value indicating whether it matters who does an operation, as with a lock. Default: true, which is always right; false lets a search treat equal operations of unknown outcome alike.</summary>
    bool DependsOnProcess => true;

    /// <summary>
    /// Names the part of the object that an operation is about, where parts do not influence each other, such as the key of
    /// a store: a history is linearizable if and only if it is for each part (Herlihy and Wing, "Linearizability", ACM
    /// TOPLAS 12(3), 1990, section 3.3), and small parts are checked much faster (Horn and Kroening, "Faster Linearizability
    /// Checking via P-Compositionality", FORTE 2015). Default: all is one part.
    /// </summary>
    /// <param name="operation">The operation.</param>
    string PartOf(Operation operation) => string.Empty;

    /// <summary>Writes a state as reasons show it.</summary>
    /// <param name="state">A state.</param>
    string Describe(TState state) => state.ToString() ?? string.Empty;
}

/// <summary>
/// A model of many objects of one kind, such as the keys of a store: each operation names its own, and they do not influence
/// each other.
/// </summary>
/// <typeparam name="TState">What an object remembers.</typeparam>
/// <param name="initial">The state of each before the first operation.</param>
public abstract class KeyedModel<TState>(TState initial) : IModel<TState>
    where TState : notnull
{
    /// <inheritdoc/>
    public abstract string Name { get; }

    /// <inheritdoc/>
    public TState Initial => initial;

    /// <summary>Gets a value indicating whether it matters who does an operation. Default: false, since most objects do not know their users.</summary>
    public virtual bool DependsOnProcess => false;

    /// <inheritdoc/>
    public virtual bool TryStep(TState state, Operation operation, out TState next)
    {
        ArgumentNullException.ThrowIfNull(operation);
        return TryDo(state, operation, out next);
    }

    /// <inheritdoc/>
    public virtual bool IsReadOnly(Operation operation)
    {
        ArgumentNullException.ThrowIfNull(operation);
        return ChangesNothing(operation);
    }

    /// <inheritdoc/>
    public virtual string Describe(TState state) => state?.ToString() ?? string.Empty;

    /// <inheritdoc/>
    public string PartOf(Operation operation)
    {
        ArgumentNullException.ThrowIfNull(operation);
        return operation.Key ?? string.Empty;
    }

    /// <inheritdoc cref="IModel{TState}.TryStep"/>
    protected abstract bool TryDo(TState state, Operation operation, out TState next);

    /// <inheritdoc cref="IModel{TState}.IsReadOnly"/>
    protected abstract bool ChangesNothing(Operation operation);
}
