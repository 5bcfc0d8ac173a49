using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using static System.FormattableString;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Counts what a run has exercised: the requests to each service, and the <see cref="Premises"/> of a pass.</summary>
internal sealed class RunExercise(HostedPlan plan, SystemMachines machines, RunTraffic traffic)
{
    private const string Waiver = $"or ignore the check {HostedChecks.Inconclusive}";
    private const int PortsMax = 3;

    private readonly Dictionary<string, long> _counters = new(StringComparer.Ordinal);

    // Containers are left out, because the tests themselves decide whether they use them.
    private readonly Replica[] _replicas =
        [.. machines.Replicas.Where(replica => plan.System.Services.Any(service => service.Name == replica.Service.Name))];

    public RunResult AddTo(RunResult result)
    {
        foreach (MachineTraffic pair in traffic.Pairs)
        {
            CountRequests(pair);
        }

        foreach (Replica server in _replicas.Where(one => !SystemPlan.IsTest(plan.System, one.Service)))
        {
            CheckServer(server);
        }

        CheckSteps(result);
        foreach ((string name, long count) in result.Counters)
        {
            Add(name, count);
        }

        return result with { Counters = _counters };
    }

    private void CountRequests(MachineTraffic pair)
    {
        // A service checks its health through its own ports, but a workload that fails at localhost probably means another machine.
        if (pair.Client == pair.Server)
        {
            bool isLost = IsWorkload(pair.Client) && _replicas.Length > 1 && !pair.HasData;
            Count("localhost", Invariant($"failed connects to port {pair.FailedPort}"), isLost ? pair.FailedConnects : 0);
            return;
        }

        if (ServiceOf(pair.Server) is not { } service)
        {
            return;
        }

        for (int status = 0; status < pair.Answers.Length; status++)
        {
            Count(service, status == 0 ? "answered" : Invariant($"HTTP {status}xx"), pair.Answers[status]);
        }

        int[] ports = traffic.PortsOf(pair.Server);
        string wrongPort = ports is [] || ports.Contains(pair.FailedPort) ? string.Empty
            : Invariant($" to port {pair.FailedPort} (it listens on {string.Join(" and ", ports.Take(PortsMax))})");
        Count(service, "unanswered", pair.Requests - pair.Answers.Sum());
        Count(service, "datagrams", pair.Datagrams);
        Count(service, $"failed connects{wrongPort}", pair.FailedConnects);
    }

    // A program without a port that nothing tries to reach is a worker or a job.
    private void CheckServer(Replica server)
    {
        string name = server.Service.Name;
        bool hasListened = traffic.PortsOf(server.Machine) is not [];
        if (server is { Server: not null, Service: { Program.Root: not null, Health: null, StartsOnDemand: false } })
        {
            Require(
                hasListened || traffic.Pairs.Any(pair => pair.Client == server.Machine && pair.HasData),
                $"the server {name} never listened on a port. Read its output with --seed 1, depend on its completion if it is a job");
        }

        if (!hasListened && !traffic.Pairs.Any(pair => pair.Server == server.Machine && pair.Client != pair.Server))
        {
            return;
        }

        Add($"{HostedChecks.RequestsPrefix}{name}: answered", 0);
        Require(
            hasListened || server.Service.StartsOnDemand,
            $"the server {name} never became healthy: it has clients, but never listened on a port. Read its output with --seed 1");
        Require(
            traffic.Pairs.Any(pair => IsWorkload(pair.Client) != IsWorkload(pair.Server) && (pair.HasData || pair.Datagrams > 0)),
            $"no request of the workload {plan.System.Workload} reached a service. Correct the host name and the port that it uses");
    }

    private void CheckSteps(RunResult result)
    {
        for (int script = 0; script < plan.System.Scripts.Count; script++)
        {
            foreach ((int place, HostedStep step) in plan.System.Scripts[script].Steps.Index())
            {
                string name = StepText.Place(plan.System, script, place), text = StepText.Of(step);
                if (result.Probes.TryGetValue($"{name}: {text}", out ProbeCount probe))
                {
                    Require(probe.Hits > 0, $"{name} never ran: {text}. Give it an earlier time or event, make the workload longer");
                }
            }
        }
    }

    private string? ServiceOf(Machine machine) => _replicas.FirstOrDefault(one => one.Machine == machine)?.Service.Name;

    private bool IsWorkload(Machine machine) => ServiceOf(machine) == plan.System.Workload;

    private void Require(bool isMet, string otherwise)
    {
        if (!plan.IgnoredChecks.Contains(HostedChecks.Inconclusive))
        {
            (string name, long count) = Premises.Of(isMet, $"{otherwise}, {Waiver}");
            Add(name, count);
        }
    }

    private void Count(string service, string outcome, long count)
    {
        if (count > 0)
        {
            Add($"{HostedChecks.RequestsPrefix}{service}: {outcome}", count);
        }
    }

    private void Add(string name, long count) => _counters[name] = _counters.GetValueOrDefault(name) + count;
}
