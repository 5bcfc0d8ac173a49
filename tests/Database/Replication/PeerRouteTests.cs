using SimGraph.Replication.Peers;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class PeerRouteTests
{
    private static readonly NetworkAddress Configured = new("configured", 1);
    private static readonly NetworkAddress Found = new("found", 1);
    private static readonly NetworkAddress Lie = new("lie", 1);

    [Fact]
    public void A_discovered_address_is_tried_first_and_kept_if_it_works()
    {
        var route = new PeerRoute(Configured);
        Assert.Equal(Found, route.Next(Found));
        route.Succeeded(Found);
        route.Failed();
        Assert.Equal(Found, route.Next(Found));
    }

    [Fact]
    public void The_configured_address_gets_every_second_attempt_however_often_the_discovered_one_changes()
    {
        var route = new PeerRoute(Configured);
        for (int lie = 1; lie <= 20; lie++)
        {
            Assert.Equal(lie % 2 == 1 ? Lie with { Port = lie } : Configured, route.Next(Lie with { Port = lie }));
            route.Failed();
        }
    }

    [Fact]
    public void A_working_address_is_not_abandoned_for_a_stale_discovered_one()
    {
        var route = new PeerRoute(Configured);
        Assert.Equal(Lie, route.Next(Lie));
        route.Failed();
        Assert.Equal(Configured, route.Next(Lie));
        route.Succeeded(Configured);
        Assert.Equal(Configured, route.Next(Lie));
    }

    [Fact]
    public void The_last_working_and_the_configured_address_take_turns_between_attempts_at_the_discovered_one()
    {
        var route = new PeerRoute(Configured);
        Assert.Equal(Found, route.Next(Found));
        route.Succeeded(Found);
        var tried = new List<NetworkAddress?>();
        for (int attempt = 0; attempt < 4; attempt++)
        {
            tried.Add(route.Next(Lie));
            route.Failed();
        }

        Assert.Equal([Lie, Found, Lie, Configured], tried);
    }

    [Fact]
    public void The_peers_self_reported_address_is_tried_as_well_as_a_false_one_even_if_none_is_configured()
    {
        var route = new PeerRoute(null);
        Assert.Equal(Lie, route.Next(Lie, Found));
        route.Failed();
        Assert.Equal(Found, route.Next(Lie, Found));
        route.Succeeded(Found);
        Assert.Equal(Found, route.Next(Lie, Found));
    }

    [Fact]
    public void There_may_be_nothing_to_dial()
    {
        var route = new PeerRoute(null);
        Assert.Null(route.Next(null));
        route.Failed();
        Assert.Equal(Found, route.Next(Found));
        route.Failed();
        Assert.Equal(Found, route.Next(Found));
    }
}
