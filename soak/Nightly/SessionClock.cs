// Builds do not count toward the time limit of a session. The start of each scenario counts only with --tests or --postgres.

using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Nightly;

/// <summary>
/// The time that a session has used. The first turn of each kind of work also starts processes and compiles code, so it counts only with
/// its planned time. Later turns count in full, so that a night ends on time however often its processes restart.
/// </summary>
internal sealed class SessionClock(TimeProvider time)
{
    private static readonly TimeSpan StartUpMax = TimeSpan.FromMinutes(1);

    private readonly SearchClock _clock = new(time, StartUpMax);
    private readonly HashSet<string> _started = new(StringComparer.Ordinal);

    public TimeSpan Elapsed => _clock.Elapsed;

    /// <param name="work">The same for turns that run the same code, such as the name of a scenario.</param>
    /// <param name="planned">For how long the turn is to search.</param>
    public void BeginTurn(string work, TimeSpan planned)
    {
        if (_started.Add(work))
        {
            _clock.BeginStartUp(planned);
        }
    }

    public void EndTurn() => _clock.EndStartUp();
}
