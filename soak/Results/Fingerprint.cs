using System.Security.Cryptography;
using System.Text;
using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.Results;

/// <summary>Identifies a finding as a baseline does, but without its rank. A change makes every user's alerts new.</summary>
internal static class Fingerprint
{
    public const string Version = "simgraph/v1";

    public static string Of(Finding finding) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{finding.Suite}\t{finding.Subject}\t{finding.Signatures[0]}")));
}
