namespace SimGraph.Runtime.Probes;

/// <summary>
/// Assertions about behaviour that a simulation counts and checks, and production ignores. Names are stable, dotted and lower case.
/// Thread-safe. Modelled on Antithesis' always / sometimes / reachable and FoundationDB's CODE_PROBE and BUGGIFY.
/// </summary>
public interface IProbes
{
    /// <summary>
    /// Must hold every time. A simulation fails the run when it does not; production ignores it (use <see cref="Invariant"/> to stop a
    /// process).
    /// </summary>
    void Always(bool condition, string name);

    /// <summary>Should hold at least once in a campaign; a report lists those that never did.</summary>
    void Sometimes(bool condition, string name);

    /// <summary>Should be reached at least once in a campaign.</summary>
    void Reachable(string name);

    /// <summary>Must never be reached. A simulation fails the run.</summary>
    void Unreachable(string name);

    /// <summary>
    /// A fault injection point. Occasionally true in simulation, where the code then does something rare but legal, such as a short batch
    /// or an early rotation. Always false in production.
    /// </summary>
    bool Buggify(string site);
}
