using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Properties.Storage;

/// <summary>Bounds on the exploration in one run.</summary>
internal sealed record StorageLimits
{
    /// <summary>The approximate number of recoveries in one exploration of crash points.</summary>
    public required int RecoveriesMax { get; init; }

    /// <summary>Subsets of the unflushed writes to try at each crash point.</summary>
    public required int SubsetsMax { get; init; }

    /// <summary>Randomly drawn survivors of each crash point.</summary>
    public required int ChosenMax { get; init; }

    /// <summary>How many levels of crash and recovery are explored.</summary>
    public required int DepthMax { get; init; }

    /// <summary>Injected failures for each kind of error, one per run of the workload.</summary>
    public required int FailuresMax { get; init; }

    /// <summary>Stops of one workload, one per run.</summary>
    public required int StopsMax { get; init; }

    /// <summary>Boots on one disk.</summary>
    public required int LivesMax { get; init; }

    /// <summary>Flipped bits, one per opening.</summary>
    public required int FlipsMax { get; init; }

    /// <summary>The <see cref="WorldSeries.Work"/> after which no further crash point, failure, stop or flipped bit is tried.</summary>
    [KeptInShrinking]
    public long WorkMax { get; init; } = WorldSeries.Unlimited;

    public static StorageLimits Of(string profile) => profile switch
    {
        Profiles.Brutal =>
            new StorageLimits { RecoveriesMax = 4_000, SubsetsMax = 256, ChosenMax = 12, DepthMax = 3, FailuresMax = 200, StopsMax = 150,
            LivesMax = 40, FlipsMax = 400 },
        Profiles.Lite =>
            new StorageLimits { RecoveriesMax = 300, SubsetsMax = 16, ChosenMax = 2, DepthMax = 2, FailuresMax = 40, StopsMax = 30,
            LivesMax = 6, FlipsMax = 40 },
        _ =>
            new StorageLimits { RecoveriesMax = 1_200, SubsetsMax = 64, ChosenMax = 6, DepthMax = 2, FailuresMax = 120, StopsMax = 80,
            LivesMax = 20, FlipsMax = 150 },
    };
}
