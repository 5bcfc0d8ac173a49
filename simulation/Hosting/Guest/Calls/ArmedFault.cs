using SimGraph.Hosting.Model.Calls;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>A fault that waits for its call. See <see cref="CallWatch.Arm"/>.</summary>
internal sealed class ArmedFault(int owner, string name, int occurrence, CallFault kind)
{
    private int _seen;
    private Action? _resume;

    public CallFault Kind => kind;

    public bool HasStruck { get; private set; }

    /// <summary>Counts a call, and returns whether the fault applies to it.</summary>
    public bool Strikes(ObservedCall call)
    {
        bool strikes = call.Owner == owner && call.Name == name && _seen++ == occurrence && call.Faults.Contains(kind);
        HasStruck |= strikes;
        return strikes;
    }

    /// <summary>Reports that the call is held, and how it continues.</summary>
    public void Hold(Action resume) => _resume = resume;

    /// <summary>Lets the call continue, if it is held.</summary>
    public void Release()
    {
        _resume?.Invoke();
        _resume = null;
    }
}
