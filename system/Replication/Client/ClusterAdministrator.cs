// Changes a cluster's membership and leader. Each request is retried until a leader has carried it out. A change that is already in effect
// counts as done, so retries are harmless. Promoting a learner that has not caught up is retried until the operation times out.
//
// A change is refused if the voters that answer would be no quorum afterwards. If it is forced, the cluster serves nothing until enough of
// the silent voters return.
//
// A change that has timed out may still take effect, but not after a later one has succeeded: see ChangeTicket.
//
// Concurrency model: operations run one at a time. The class starts no tasks.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Client;

/// <summary>Administers a cluster. Thread-safe; one operation at a time.</summary>
public sealed class ClusterAdministrator
{
    private readonly IPlatform _platform;
    private readonly ClusterCaller _caller;
    private readonly OperationTurns _turns;

    /// <param name="platform">Clock, network and randomness.</param>
    /// <param name="options">Validated here.</param>
    /// <exception cref="ArgumentException">The options are invalid.</exception>
    public ClusterAdministrator(IPlatform platform, ClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        _caller = new ClusterCaller(platform, options);
        _turns = new OperationTurns(platform.Clock, options.OperationLimit, options.OperationsMax, nameof(ClusterAdministrator));
    }

    /// <summary>
    /// Returns the membership as of some moment during the call, at which it was committed and no change was in progress.
    /// </summary>
    /// <exception cref="TimeoutException">No leader with a quorum responded in time.</exception>
    public Task<ClusterDescription> DescribeAsync(CancellationToken cancellationToken) =>
        RequestAsync(Begin(), Describing, cancellationToken);

    /// <summary>
    /// Makes a node with an empty folder found a cluster of its configured members, a majority of which must run. Returns when the cluster
    /// exists. A node that already belongs to a cluster changes nothing, and returns its own membership.
    /// </summary>
    /// <exception cref="RequestRefusedException">The node has no members, or knows of a cluster that it does not belong to yet.</exception>
    /// <exception cref="TimeoutException">No majority of the members has agreed in time. The order lapses soon afterwards.</exception>
    public Task<ClusterDescription> FoundAsync(CancellationToken cancellationToken) =>
        RequestAsync(Begin(), AdministrationRequest.Founding, cancellationToken);

    /// <summary>Adds a node that receives the log but does not vote. Returns when the change is committed.</summary>
    /// <param name="node">An id that no node of this cluster has ever had.</param>
    /// <param name="address">The node's address.</param>
    /// <param name="priority">Among voters with equal logs, the one with the highest priority should lead.</param>
    /// <param name="cancellationToken">Cancels the wait; the change may still take effect.</param>
    /// <exception cref="RequestRefusedException">The cluster does not allow the change.</exception>
    /// <exception cref="TimeoutException">The change did not complete in time, but may still take effect.</exception>
    public Task<ClusterDescription> AddLearnerAsync(
        NodeId node, NetworkAddress address, byte priority, CancellationToken cancellationToken) =>
        RequestAsync(Begin(), Adding(node, address.ToString(), priority), cancellationToken);

    /// <summary>Changes a member's address. Returns when the change is committed.</summary>
    /// <exception cref="RequestRefusedException">The node is not a member, or the change would lose the quorum.</exception>
    /// <exception cref="TimeoutException">The change did not complete in time, but may still take effect.</exception>
    public Task<ClusterDescription> MoveAsync(NodeId node, NetworkAddress address, CancellationToken cancellationToken) =>
        MoveAsync(node, address, force: false, cancellationToken);

    /// <summary>
    /// Acts as <see cref="MoveAsync(NodeId, NetworkAddress, CancellationToken)"/>.
    /// With <paramref name="force"/>, the change is made even if it loses the quorum.
    /// </summary>
    public Task<ClusterDescription> MoveAsync(NodeId node, NetworkAddress address, bool force, CancellationToken cancellationToken) =>
        RequestAsync(Begin(), Changing(AdministrationKind.Move, node, force) with { Address = address.ToString() }, cancellationToken);

    /// <summary>Makes a learner a voter as soon as it has caught up. Returns when the change is committed.</summary>
    /// <exception cref="RequestRefusedException">The node is not a member.</exception>
    /// <exception cref="TimeoutException">The change did not complete in time, but may still take effect.</exception>
    public Task<ClusterDescription> PromoteAsync(NodeId node, CancellationToken cancellationToken) =>
        RequestAsync(Begin(), Changing(AdministrationKind.Promote, node, force: false), cancellationToken);

    /// <summary>Removes a member, even the leader. Returns when the change is committed; the node's process may then be stopped.</summary>
    /// <exception cref="RequestRefusedException">The node is the only voter, or the change would lose the quorum.</exception>
    /// <exception cref="TimeoutException">The change did not complete in time, but may still take effect.</exception>
    public Task<ClusterDescription> RemoveAsync(NodeId node, CancellationToken cancellationToken) =>
        RemoveAsync(node, force: false, cancellationToken);

    /// <summary>
    /// Acts as <see cref="RemoveAsync(NodeId, CancellationToken)"/>.
    /// With <paramref name="force"/>, the change is made even if it loses the quorum.
    /// </summary>
    public Task<ClusterDescription> RemoveAsync(NodeId node, bool force, CancellationToken cancellationToken) =>
        RequestAsync(Begin(), Changing(AdministrationKind.Remove, node, force), cancellationToken);

    /// <summary>
    /// Reinstates a node that has lost its data or has moved: removes it, adds it as a learner, and promotes it once it has caught up. One
    /// operation timeout covers all steps. Calling again completes an interrupted call.
    /// </summary>
    /// <param name="node">The node. A non-member is added, because an earlier call may have been interrupted after the removal.</param>
    /// <param name="address">The node's new address; null to keep the current one, which requires the node to be a member.</param>
    /// <param name="priority">See <see cref="AddLearnerAsync"/>; null to keep the current priority.</param>
    /// <param name="cancellationToken">Cancels the wait; the change in progress may still take effect.</param>
    /// <exception cref="RequestRefusedException">
    /// The node is the only voter, or is not a member and no address was given, or a step would lose the quorum.
    /// </exception>
    /// <exception cref="TimeoutException">The steps did not complete in time; the change in progress may still take effect.</exception>
    public Task<ClusterDescription> ReplaceAsync(
        NodeId node, NetworkAddress? address, byte? priority, CancellationToken cancellationToken) =>
        ReplaceAsync(node, address, priority, force: false, cancellationToken);

    /// <summary>
    /// Acts as <see cref="ReplaceAsync(NodeId, NetworkAddress?, byte?, CancellationToken)"/>.
    /// With <paramref name="force"/>, the change is made even if it loses the quorum.
    /// </summary>
    public async Task<ClusterDescription> ReplaceAsync(
        NodeId node, NetworkAddress? address, byte? priority, bool force, CancellationToken cancellationToken)
    {
        TimeSpan startedAt = Begin();
        Member? former = (await RequestAsync(startedAt, Describing, cancellationToken)).Membership.Find(node);
        string target = address?.ToString() ?? former?.Address ?? string.Empty;
        if (target.Length == 0)
        {
            throw new RequestRefusedException(
                former is null
                    ? $"node {node} is not a member: give its address to add it"
                    : $"the membership does not hold the address of node {node}: give it");
        }

        // A non-member is removed too, because the addition of an interrupted call may still be on its way.
        await RequestAsync(startedAt, Changing(AdministrationKind.Remove, node, force), cancellationToken);
        await RequestAsync(startedAt, Adding(node, target, priority ?? former?.Priority ?? 0), cancellationToken);
        return await RequestAsync(startedAt, Changing(AdministrationKind.Promote, node, force: false), cancellationToken);
    }

    /// <summary>Transfers the leadership to another voter. Returns once that voter is seen to lead.</summary>
    /// <exception cref="RequestRefusedException">The node is not a voter.</exception>
    /// <exception cref="TimeoutException">The transfer did not complete in time, but may still take effect.</exception>
    public Task TransferLeadershipAsync(NodeId node, CancellationToken cancellationToken) =>
        RequestAsync(Begin(), new AdministrationRequest(AdministrationKind.TransferLeadership, node.Value), cancellationToken);

    /// <summary>Cancels the current operation and closes the connection. Idempotent and thread-safe.</summary>
    public Task StopAsync() => _turns.StopAsync(async () => await _caller.CloseAsync());

    private static AdministrationRequest Describing => new(AdministrationKind.Describe, 0);

    private static AdministrationRequest Adding(NodeId node, string address, byte priority) =>
        new(AdministrationKind.AddLearner, node.Value, priority, address) { Ticket = default(ChangeTicket) };

    private static AdministrationRequest Changing(AdministrationKind kind, NodeId node, bool force) =>
        new(kind, node.Value) { IsForced = force, Ticket = default(ChangeTicket) };

    private TimeSpan Begin() => _platform.Clock.Elapsed();

    private Task<ClusterDescription> RequestAsync(TimeSpan startedAt, AdministrationRequest request, CancellationToken cancellationToken)
    {
        var attempts = new Attempts(startedAt) { Founds = request.Kind == AdministrationKind.Found };
        return _turns.RunAsync(
            async token =>
            {
                ClientResponse response = await CallAsync(request, attempts, token);
                AdministrationAnswer answer = AdministrationAnswer.Decode(response.Body.Span);

                // Only a leader that a quorum has confirmed answers a Describe request.
                int leader = request.Kind == AdministrationKind.Describe ? _caller.AnsweredBy : 0;
                return new ClusterDescription(answer.Index, answer.Membership) { Leader = leader > 0 ? new NodeId(leader) : null };
            },
            cancellationToken);
    }

    /// <summary>Repeats the request with each ticket that a leader returns, and without a ticket if a node is too old for it.</summary>
    private async Task<ClientResponse> CallAsync(AdministrationRequest request, Attempts attempts, CancellationToken token)
    {
        while (true)
        {
            try
            {
                ClientResponse response = await _caller.CallAsync(RequestKind.Administration, request.Encode(), attempts, token);
                if (response.Status != ResponseStatus.Outdated)
                {
                    return response;
                }

                attempts.LastFailure ??= "the leader asked for the request again";
                request = request with { Ticket = ChangeTicket.Decode(response.Body.Span) };
            }
            catch (RequestRefusedException) when (attempts.WasInvalid && request.Ticket is not null)
            {
                // Such a node does not check the quorum either, so there is nothing to force.
                request = request with { Ticket = null, IsForced = false };
            }
        }
    }
}
