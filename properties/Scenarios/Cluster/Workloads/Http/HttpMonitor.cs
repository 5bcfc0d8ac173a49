using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// Polls the members as a load balancer does. While a member cannot serve, its health must name the cause. While the faults last, it also
/// keeps a stream of changes open on each member, so that <see cref="HeartbeatCheck"/> sees those that fall behind.
/// </summary>
internal sealed class HttpMonitor(Machine machine, ClusterRun run, IReadOnlyList<HttpMember> members) : IMachineProgram
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private readonly Dictionary<HttpMember, (TimeSpan Asked, HttpReply Reply)> _latest = [];

    public Machine Machine => machine;

    public void Boot() => machine.Boot(RunAsync);

    /// <summary>Describes one of the current members that has not reported to be ready since the given time; null if all have.</summary>
    public string? FindUnreadySince(TimeSpan time, IEnumerable<ClusterNode> current) => members
        .Where(member => current.Contains(member.Member))
        .Select(member => !_latest.TryGetValue(member, out var latest) || latest.Asked < time ? $"{member.Machine.Name} does not answer"
            : latest.Reply.Status == 200 ? null : $"{member.Machine.Name} answers {latest.Reply.Status} {latest.Reply.Text}")
        .FirstOrDefault(static problem => problem is not null);

    private Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        // A sole member is always current, and a sole place for a stream is left to the clients.
        bool follows = members.Count > 1 && run.Plan.Http!.RequestsMax > 1;
        return Join.AllAsync([PollAsync(platform, stop), .. members.Where(_ => follows).Select(one => FollowAsync(platform, one, stop))]);
    }

    private async Task FollowAsync(IPlatform platform, HttpMember member, CancellationToken stop)
    {
        var caller = new HttpCaller(machine.World, platform);
        var request = new HttpRequest("GET", "/changes") { Token = HttpTokens.TokenOf(HttpTokens.Others, "read") };
        while (machine.World.Now < run.FaultsEnd)
        {
            await caller.AskAsync(member.Address, request, run.FaultsEnd - machine.World.Now, stop);
            await platform.Clock.DelayAsync(Interval / 4, stop);
        }
    }

    private async Task PollAsync(IPlatform platform, CancellationToken stop)
    {
        var caller = new HttpCaller(machine.World, platform);
        for (int turn = 0; !stop.IsCancellationRequested; turn++)
        {
            await platform.Clock.DelayAsync(Interval, stop);
            HttpMember member = members[turn % members.Count];
            TimeSpan asked = machine.World.Now;
            Obstacle? before = ObstacleOf(member);
            HttpReply reply = await caller.AskAsync(member.Address, new HttpRequest("GET", "/health/ready"), Interval, stop);
            _latest[member] = (asked, reply);
            bool isHealth = reply.Text.Contains("\"reasons\"", StringComparison.Ordinal) && reply.Text.TrimEnd().EndsWith('}');
            if (isHealth && before is not null && before == ObstacleOf(member))
            {
                RequireNamed(member, before.Text, reply);
            }
        }
    }

    private void RequireNamed(HttpMember member, string cause, HttpReply reply)
    {
        machine.World.Count("http.causes-checked");
        if (reply.Status != 503 || !reply.Text.Contains(cause, StringComparison.Ordinal))
        {
            machine.World.Fail(
                ViolationClass.Safety, "http.cause-not-named",
                $"{member.Machine.Name} cannot serve, but its health does not say '{cause}': {reply.Status} {reply.Text}");
        }
    }

    private static Obstacle? ObstacleOf(HttpMember member) => member switch
    {
        { Audit.Failure: { } failure } => new("audit log has failed", failure),
        { Node: { Completion.IsCompleted: false, Status: { Leader: null, UncertainTerm: > 0 } status } node } =>
            new($"--accept-cut-log {status.UncertainTerm}", (node, status.Term, status.Last)),
        _ => null,
    };

    /// <param name="Text">What the health must say.</param>
    /// <param name="Occurrence">Differs if the obstacle has ended and begun again.</param>
    private sealed record Obstacle(string Text, object Occurrence);
}
