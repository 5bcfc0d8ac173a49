// A node that is started twice, as by two containers with one volume. The second process must not get the data folder while the first one
// has it. When the first is off, the second may take the folder: then the first, started again, is refused until the second has ended.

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

    /// <summary>How often it was started. From then on it may have the data folder for a moment, also if its start fails.</summary>
    public int Starts { get; private set; }

    /// <summary>True while it runs.</summary>
    public bool IsOn => _machine.IsOn;

    /// <summary>Starts it, if it does not run. It ends by itself.</summary>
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
        catch (DiskException)
        {
            // Its disk may fail it as it may fail the first one.
        }

        await second.StopAsync();
    }
}
