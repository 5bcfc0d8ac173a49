using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class PortReservationsTests
{
    // Like two processes, the owners share no memory. Both try the same block first.
    [Fact]
    public void Two_owners_get_different_ports_although_no_server_has_bound_them()
    {
        using PortReservations one = new(), other = new();

        Assert.Distinct([.. one.Take(2), .. other.Take(2), .. one.Take(PortReservations.BlockSize)]);
    }
}
