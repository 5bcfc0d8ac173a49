using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties;

/// <summary>Checks that discovery suspects a member that has answered only if a fault has touched either process or their link.</summary>
internal static class SuspectedMembers
{
    /// <summary>A connect and an exchange take a few transmissions each.</summary>
    public static TimeSpan ToleratedDelay(DiscoveryOptions options) =>
        new[] { options.Table.HeartbeatInterval / 2, options.DialLimit, options.ExchangeLimit }.Min() / 4;

    /// <param name="observer">The process whose service has these members.</param>
    /// <param name="members">Its present view.</param>
    /// <param name="options">The options of its service.</param>
    /// <param name="findProcess">Returns the process of a record, if that has been running since the given time.</param>
    public static void Check(
        Incarnation observer, MemberSnapshot members, DiscoveryOptions options, Func<MemberRecord, TimeSpan, Incarnation?> findProcess)
    {
        World world = observer.Machine.World;
        foreach (ObservedMember member in members.All)
        {
            // With a limit of one missed heartbeat, every member is suspect from the next heartbeat until its answer.
            if (member.State != MemberState.Dead && (member.State != MemberState.Suspect || options.Table.SuspectAfterMissed == 1))
            {
                continue;
            }

            // The last answer may be that to an announcement, while a heartbeat that began earlier still runs into its timeouts.
            TimeSpan from = member.LastHeard!.Value - options.DialLimit - options.ProbeTimeout - options.Table.HeartbeatInterval;
            TimeSpan since = world.Now - (members.At - from);
            if (member.KnownSince < from && findProcess(member.Record, since) is { } subject
                && Health.IsUndisturbed(observer, since, Disturbance.OfBackground)
                && Health.IsUndisturbed(subject, since, Disturbance.OfBackground)
                && Health.AreUndisturbed(observer.Machine, subject.Machine, since))
            {
                double silence = (members.At - member.LastHeard.Value).TotalSeconds;
                world.Fail(
                    ViolationClass.Liveness, "discovery.member-taken-for-dead",
                    $"{observer.Machine.Name} sees node {member.Node} as {member.State}, although it answered "
                        + FormattableString.Invariant($"{silence:0.###} s ago, and no fault has touched them since"),
                    "a member that answers is not treated as dead.");
            }
        }
    }
}
