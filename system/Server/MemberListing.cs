using System.Globalization;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;

namespace SimGraph.Server;

/// <summary>Formats the members of a cluster as a text table.</summary>
internal static class MemberListing
{
    private static readonly string[] Headers = ["ID", "ROLE", "ADDRESS", "PRIORITY"];

    /// <summary>Returns a header line, then one line per member in id order.</summary>
    public static string Of(ClusterDescription cluster)
    {
        Membership members = cluster.Membership;
        IEnumerable<Member> sorted = members.Voters.Concat(members.Learners).OrderBy(static member => member.Id);
        List<string[]> rows = [Headers, .. sorted.Select(member => Row(cluster, member))];
        int[] widths = [.. Headers.Select((_, column) => rows.Max(row => row[column].Length))];
        var text = new StringBuilder();
        foreach (string[] row in rows)
        {
            text.AppendLine(string.Join("  ", row.Select((value, column) => value.PadRight(widths[column]))).TrimEnd());
        }

        return text.ToString();
    }

    private static string[] Row(ClusterDescription cluster, Member member) =>
    [
        $"{member.Id}",
        member.Id == cluster.Leader ? "leader" : cluster.Membership.IsVoter(member.Id) ? "voter" : "learner",
        member.Address.Length > 0 ? member.Address : "-",
        member.Priority.ToString(CultureInfo.InvariantCulture),
    ];
}
