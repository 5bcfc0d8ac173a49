using SimGraph.Cluster.Consensus;

namespace SimGraph.Cluster.Discovery;

// Other names of public members, which existing programs use.
public sealed partial class MemberTable
{
    public Admission HearAnswer(MemberRecord record, TimeSpan askedAt, TimeSpan now) => ReceiveAnswer(record, askedAt, now);

    public Admission HearAnnouncement(MemberRecord record, TimeSpan now) => ReceiveAnnouncement(record, now);

    public Admission HearHearsay(MemberRecord record, TimeSpan now) => ReceiveGossip(record, now);

    public void HearRefusal(Admission admission) => ReceiveRefusal(admission);

    public IReadOnlyList<MemberRecord> ToTell(NodeId? asker, TimeSpan now) => ToGossip(asker, now);
}
