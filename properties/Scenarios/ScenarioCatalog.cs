using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster;
using SimGraph.Properties.Consensus;
using SimGraph.Properties.Discovery;
using SimGraph.Properties.Fanout;
using SimGraph.Properties.Http;
using SimGraph.Properties.Interleavings;
using SimGraph.Properties.Mailboxes;
using SimGraph.Properties.Primitives;
using SimGraph.Properties.Queries;
using SimGraph.Properties.Storage;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Properties;

/// <summary>The scenarios that the command line offers.</summary>
public static class ScenarioCatalog
{
    /// <summary>All scenarios, in the order in which they are listed.</summary>
    public static IReadOnlyList<IScenario> All { get; } =
    [
        new ClusterScenario(), new DiscoveryScenario(), new MailboxScenario(), new PrimitivesScenario(), new FanoutScenario(),
        new BackupScenario(), new QueryScenario(), new HttpScenario(), new ConsensusCoresScenario(), .. StorageSubjects.Scenarios(),
        .. InterleavingScenarios.Broken, .. InterleavingScenarios.Repaired,
    ];
}
