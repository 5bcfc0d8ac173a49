// Starts a node twice, like two containers with one volume. The second process must not acquire the data folder while the first one owns
// it. If the first is off, the second may take the folder, and a restart of the first is refused until the second has ended.

using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Faults;

/// <summary>Another process with the options and the disk of a node.</summary>
internal sealed class SecondProcess(World world, ClusterNode node)
{
    private readonly Machine _machine = world.AddMachine(
        $"{node.Machine.Name}-again", StrictMachines.Options with { SharesDiskOf = node.Machine });

    /// <summary>The number of starts. Even a start that fails may hold the data folder for a moment.</summary>
    public int Starts { get; private set; }

    public bool IsOn => _machine.IsOn;

    /// <summary>Starts the process unless it is running. It exits by itself.</summary>
    public void Start()
    {
        if (!_machine.IsOn)
        {
            Starts++;
            _machine.Boot(RunAsync);
        }
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        Incarnation? first = node.Machine.Process;
        bool isOwned = node.State is not null;
        var second = new ReplicaNode(platform, node.Options);
        try
        {
            await second.TakeFolderAsync(stop);
            if (isOwned && first is { IsAlive: true } && !node.IsStopping && node.Replica is { Completion.IsCompleted: false })
            {
                world.Fail(
                    ViolationClass.Safety, "folder.two-owners", $"node {node.Id.Value} runs, and another process has got its data folder");
            }
        }
        catch (DataFolderException)
        {
            platform.Probes.Reachable(ClusterProbes.StartedTwice);
        }
        catch (DiskException exception) when (DiskFailures.Explain(exception))
        {
            // The shared disk may return errors to this process too.
        }

        await second.StopAsync();
    }
}
