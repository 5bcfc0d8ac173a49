using System.Text;

namespace SimGraph.Replication.Fanout;

/// <summary>
/// The topic of a cluster's entries. It ends with a slash and receivers compare all of it, because one cluster name may be a prefix of
/// another.
/// </summary>
internal static class FanoutTopic
{
    public static byte[] Of(string clusterId) => Encoding.UTF8.GetBytes($"{clusterId}/");
}
