using System.Text;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Tests.Rows;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>Executes the controls that need a new host or empty caches. It blocks the calling thread.</summary>
internal sealed class ControlHosts(RequestRun run, RequestCopies copies)
{
    private readonly int _databases = run.Rows.Databases;

    /// <summary>Whether each new host has started, and has used the databases of the first.</summary>
    public bool AreValid => !copies.Hosts.HasFailed && run.Rows.Databases == _databases;

    /// <summary>Starts a second host, unless there is one.</summary>
    public void Start()
    {
        // The host may replace the database, and the gaps that follow from that are not those of the request.
        run.FrozenGaps ??= [.. run.Rows.Gaps, .. run.Calls.Gaps];
        copies.Hosts.AddReplica();
    }

    /// <summary>Sends the trial's second request to the second host, or to the only one.</summary>
    public RequestOutcome Send(RequestTrial trial) => copies.Complete(trial with { UsesReplica = true }, CallOwners.Other);

    /// <summary>Sends the test's request to yet another host.</summary>
    public RequestOutcome SendToNext()
    {
        copies.Hosts.RemoveReplica();
        Start();
        return Send(new RequestTrial(Reference.Once));
    }

    /// <summary>Exchanges the keys of each cache server for an empty set. A second call with the result puts them back.</summary>
    public WatchedConnection[] SwapCaches(WatchedConnection[]? caches = null)
    {
        WatchedConnection[] all = [.. run.Calls.Connections.Where(static one => one.Protocol?.SwapCommand is not null)];
        caches ??= Array.FindAll(all, one => one == Array.Find(all, other => other.Server == one.Server));
        Array.ForEach(caches, Swap);
        return caches;
    }

    private void Swap(WatchedConnection cache)
    {
        var link = new LoopbackLink(run.Session.Process, cache.Server.Machine, cache.Server.Port);
        try
        {
            link.Send(Encoding.ASCII.GetBytes(cache.Protocol!.SwapCommand!));
            link.Receive(1);
            link.Close();
        }
        catch (DatabaseException)
        {
            // The new host then loads nothing, which leaves a gap.
        }
    }
}
