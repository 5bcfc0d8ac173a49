// Earlier releases gave `fanout`, `http` and `backup` plans of their own, which also described the cluster and its faults, and nested the
// same records in the plans of `cluster`. Their scripts numbered only some of the machines. The settings of the other workloads were
// members of the cluster's plan. docs/formats.md describes these forms.

using System.Text.Json.Nodes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Converts the JSON of a stored plan to that of a <see cref="ClusterPlan"/>.</summary>
internal static class PlanUpgrade
{
    private static readonly string[] OfCluster = ["SafetyTime", "FlushEntries", "ChancePoints", "Network", "Disk", "ReadsFromDisk"];

    /// <summary>Former members of the cluster's plan, each with the record that has it now, and its name there.</summary>
    private static readonly (string Former, string Record, string Name)[] Moved =
    [
        ("Clients", "Clients", "Count"), ("ClientsPerProcess", "Clients", "PerProcess"),
        ("ClientConnectionAgeLimit", "Clients", "ConnectionAgeLimit"), ("GraphCommandPauseMax", "GraphCommands", "PauseMax"),
        .. Into("Clients", "SharesConnections", "OperationsMax", "ThinkTimeMax", "ReadPercent", "LeaseReadPercent", "Readers", "Counters"),
        .. Into("Clients", "InitialStateBytes", "EvictsSessions", "OperationLimit", "RequestLimitPercent"),
        .. Into("Operator", "Changes", "SharesAdministrator", "PollsMembers"),
    ];

    public static JsonObject Of(JsonObject stored)
    {
        JsonObject plan = stored;
        if (stored["Cluster"] is JsonObject cluster)
        {
            stored.Remove("Cluster");
            (plan = cluster)["Backup"] = stored;
        }
        else if (stored.ContainsKey("Members"))
        {
            plan = AroundService(stored);
        }

        int first = Number(plan, "Nodes") + Number(plan, "Spares");
        if (plan["Replicas"] is JsonObject replicas)
        {
            int machines = Number(replicas, "Replicas") + Number(replicas, "Forwarders") + Number(replicas, "Writers");
            MoveFaults(replicas, plan, [.. Enumerable.Range(0, Number(replicas, "Members")), .. Enumerable.Range(first, machines)]);
            first += machines;
        }

        if (plan["Http"] is JsonObject http && http.ContainsKey("Members"))
        {
            // The monitor and the read replica came before the members, but the monitor only in plans with disk errors.
            int replica = Flag(http, "ReadReplica") ? 1 : 0;
            int clients = Number(http, "Clients") + (Flag(http, "Inspects") ? 2 : 0);
            MoveFaults(http, plan,
            [
                .. Enumerable.Range(first, HasDiskErrors(http) ? 1 : 0), .. Enumerable.Range(first + 1, replica),
                .. Enumerable.Range(0, Number(http, "Members")), .. Enumerable.Range(first + 1 + replica, clients),
            ]);
            plan["EndsUnderLoad"] = !Flag(http, "EndsIdle");
        }

        MoveSettings(plan);
        return plan;
    }

    private static IEnumerable<(string, string, string)> Into(string record, params string[] names) =>
        names.Select(name => (name, record, name));

    private static void MoveSettings(JsonObject plan)
    {
        foreach ((string former, string record, string name) in Moved)
        {
            if (plan[former] is { } value and not JsonObject)
            {
                plan.Remove(former);
                (plan[record] ??= new JsonObject())[name] = value;
            }
        }

        // A pause of zero meant that the plan has no such client.
        if (plan["GraphCommands"]?["PauseMax"] is { } pause && Read<TimeSpan>(pause) == TimeSpan.Zero)
        {
            plan.Remove("GraphCommands");
        }
    }

    private static JsonObject AroundService(JsonObject service)
    {
        bool isFanout = service.ContainsKey("Forwarders");
        JsonObject plan = Write(ServiceDraws.Small with { Nodes = Number(service, "Members") }).AsObject();
        foreach (string name in OfCluster.Where(service.ContainsKey))
        {
            plan[name] = service[name]?.DeepClone();
        }

        if (service["FlushTime"] is { } flush)
        {
            plan["Disk"]!["Flush"] = Write(Simulation.Disk.DiskLatency.Around(Read<TimeSpan>(flush)));
        }

        if (service["StallLimit"] is not null)
        {
            plan["Options"] = Write(ServiceDraws.TightTree(isFanout ? 20 : 45));
        }

        // An outage hit one of the servers that the others do not need: a member of three, or a read replica.
        int members = Number(service, "Members") > 2 ? Number(service, "Members") : 0;
        if (service["Outage"] is JsonObject outage)
        {
            int server = Number(outage, "Server") % Math.Max(1, members + Number(service, "Replicas"));
            outage["Server"] = server - members;
            if (server < members)
            {
                service.Remove("Outage");
                var faults = Read<LastingFaults>(outage["Faults"]!);
                plan["Outage"] = Write(
                    new PlannedOutage(faults, FaultTarget.Numbered, server, 2) { LeavesNoTimeToServe = true, FollowsRecovery = true });
            }
        }

        // A swept fault has always numbered all machines.
        plan["Triggers"] = Write(Triggers(service).Where(static one => SweptFaults.SiteOf(one.Event) is not null).ToArray());
        plan[isFanout ? "Replicas" : "Http"] = service;
        return plan;
    }

    /// <summary>Moves the faults of a workload to the cluster's lists.</summary>
    /// <param name="service">The plan of the workload. One without <c>Members</c> is already upgraded.</param>
    /// <param name="plan">The plan of the cluster.</param>
    /// <param name="machines">For each number of the workload's script, the number of that machine in the run.</param>
    private static void MoveFaults(JsonObject service, JsonObject plan, int[] machines)
    {
        if (!service.Remove("Members"))
        {
            return;
        }

        int Renumber(int machine) => machines[Math.Abs(machine % machines.Length)];
        plan["Faults"] = Write(ListOf<PlannedFault>(plan, "Faults").Concat(ListOf<MachineFault>(service, "Faults").Select(one =>
            new PlannedFault(
                one.At, one.Kind, FaultTarget.AnyMachine, Renumber(one.Machine), one.Duration,
                one.Kind is MachineFaultKind.Partition or MachineFaultKind.Slow ? Renumber(one.Other) : one.Other))).ToArray());
        plan["Triggers"] = Write(Triggers(plan).Concat(Triggers(service).Where(static one => SweptFaults.SiteOf(one.Event) is null)
            .Select(one => one.Machine == 0 ? one : one with { Machine = 1 + Renumber(one.Machine - 1) })).ToArray());
        if (service["Outage"] is JsonObject outage)
        {
            (service["OutageOrdinal"], service["Outage"]) = (Number(outage, "Server"), outage["Faults"]?.DeepClone());
        }
    }

    private static bool HasDiskErrors(JsonObject http) =>
        (http["Disk"] is { } disk && DiskFailures.CanOccur(Read<Simulation.Disk.DiskFaultOptions>(disk)))
        || Triggers(http).Any(static one => DiskFailures.AreCausedBy(one.Kind) && SweptFaults.SiteOf(one.Event) is null)
        || ListOf<MachineFault>(http, "Faults").Any(static one => DiskFailures.AreCausedBy(one.Kind));

    private static TriggeredFault<MachineFaultKind>[] Triggers(JsonObject plan) =>
        ListOf<TriggeredFault<MachineFaultKind>>(plan, "Triggers");

    private static T[] ListOf<T>(JsonObject record, string name) => record[name] is { } list ? Read<T[]>(list) : [];

    private static int Number(JsonObject record, string name) => record[name] is { } number ? Read<int>(number) : 0;

    private static bool Flag(JsonObject record, string name) => record[name] is { } flag && Read<bool>(flag);

    private static T Read<T>(JsonNode node) => (T)PlanText.Read(node.ToJsonString(), typeof(T));

    private static JsonNode Write(object value) => JsonNode.Parse(PlanText.Write(value))!;
}
