using System.Net;
using SimGraph.Http.Access;
using Xunit;

namespace SimGraph.Tests.Http.Access;

public sealed class PortExposureTests
{
    [Theory]
    [InlineData("127.0.0.1", false)]
    [InlineData("127.0.0.2", false)]
    [InlineData("::1", false)]
    [InlineData("::ffff:127.0.0.1", false)]
    [InlineData("0.0.0.0", true)]
    [InlineData("::", true)]
    [InlineData("192.0.2.1", true)]
    public void A_port_is_open_to_all_if_it_is_reachable_and_needs_no_credentials(string address, bool isReachable)
    {
        IPAddress local = IPAddress.Parse(address);
        Assert.Equal(isReachable, PortExposure.IsOpenToAll(local, needsCertificate: false, needsToken: false));
        Assert.False(PortExposure.IsOpenToAll(local, needsCertificate: true, needsToken: false));
        Assert.False(PortExposure.IsOpenToAll(local, needsCertificate: false, needsToken: true));
    }
}
