using System.Net;

namespace SimGraph.Http.Access;

/// <summary>Determines how exposed an HTTP port is.</summary>
public static class PortExposure
{
    /// <summary>True if other machines can reach the port and use it without authentication.</summary>
    /// <param name="local">The address that the port listens on.</param>
    /// <param name="needsCertificate">Whether clients must present a certificate.</param>
    /// <param name="needsToken">Whether clients must send a token.</param>
    public static bool IsOpenToAll(IPAddress local, bool needsCertificate, bool needsToken)
    {
        ArgumentNullException.ThrowIfNull(local);
        return !needsCertificate && !needsToken && !IPAddress.IsLoopback(local.IsIPv4MappedToIPv6 ? local.MapToIPv4() : local);
    }
}
