using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Where a call comes from.</summary>
/// <param name="Owner">See <see cref="ObservedCall.Owner"/>; 0 if it has none.</param>
/// <param name="Frames">The user's frames, innermost first.</param>
internal sealed record CallOrigin(int Owner, List<SourceFrame> Frames)
{
    /// <summary>The method of <see cref="ObservedCall.Handler"/>.</summary>
    public string? Handler { get; init; }

    public CallAuthor Author { get; init; }

    public bool IsOfEfCore { get; init; }

    public bool IsOnKestrel { get; init; }

    public ObservedCall AddTo(ObservedCall call) => call with
    {
        Owner = Owner,
        Stack = Frames.ToArray(),
        Author = Author,
        IsOfEfCore = IsOfEfCore,
        IsOnKestrel = IsOnKestrel,
        Worker = Frames.LastOrDefault()?.Method,
        Handler = Frames.Find(frame => frame.Method == Handler),
    };
}
