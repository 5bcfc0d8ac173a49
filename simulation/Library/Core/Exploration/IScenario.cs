namespace SimGraph.Simulation.Exploration;

/// <summary>
/// A test that can run repeatedly in a simulated world: machines, their workload, the faults to inject, and the invariants to check. One
/// instance serves many threads at once, so it must keep no state between runs.
/// </summary>
public interface IScenario
{
    /// <summary>A short name of lower-case letters, digits and dashes, used on command lines and in file names.</summary>
    string Name { get; }

    /// <summary>A one-line description.</summary>
    string Description { get; }

    /// <summary>
    /// Probes that a campaign must hit. A missed probe is reported, because the campaign then tested less than it appears to.
    /// </summary>
    IReadOnlyList<string> RequiredProbes { get; }

    /// <summary>
    /// A campaign with the <see cref="Profiles.Swarm"/> profile fails if it misses a required probe in this many runs or more. Raise it if
    /// a probe is rare.
    /// </summary>
    long RunsForProbes => CampaignReport.DefaultRunsForProbes;

    /// <summary>Identifies the code that the runs execute. A recorded run replays exactly as long as this is unchanged.</summary>
    BuildIdentity Build => BuildIdentity.Of(GetType().Assembly);

    /// <summary>
    /// Runs once to completion on the calling thread. The outcome is a function of the seed, the profile and the choices; the rest of the
    /// request only affects how the run is observed.
    /// </summary>
    ScenarioOutcome Run(ScenarioRequest request);
}
