namespace Fundamentals.Controls;

/// <summary>Marks the code that a control calls, for libraries that don't reference this one.</summary>
internal sealed class ControlCall : IDisposable
{
    private static readonly AsyncLocal<bool> IsInControl = Publish();

    private readonly bool _wasInControl = IsInControl.Value;

    public ControlCall() => IsInControl.Value = true;

    public void Dispose() => IsInControl.Value = _wasInControl;

    private static AsyncLocal<bool> Publish()
    {
        var flag = new AsyncLocal<bool>();
        AppContext.SetData("Notebook.IsInControl", flag);
        return flag;
    }
}
