using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Where a call comes from.</summary>
/// <param name="Owner">See <see cref="ObservedCall.Owner"/>; 0 if it has none.</param>
/// <param name="Frames">The user's frames, innermost first.</param>
internal sealed record CallOrigin(int Owner, List<SourceFrame> Frames)
{
    /// <summary>The method of <see cref="ObservedCall.Handler"/>.</summary>
    public string? Handler { get; init; }

    public ObservedCall AddTo(ObservedCall call)
    {
        SourceFrame? inner = Frames.Find(static frame => frame.File is not null);
        return call with
        {
            Owner = Owner,
            Source = inner?.Place,
            File = inner?.File,
            Worker = Frames.LastOrDefault()?.Method,
            OuterSource = Frames.Find(frame => frame.File is not null && frame.File != inner?.File)?.Place,
            Handler = Frames.Find(frame => frame.Method == Handler)?.ToString(),
            Stack = Frames is [] ? null : string.Join('\n', Frames),
        };
    }
}
