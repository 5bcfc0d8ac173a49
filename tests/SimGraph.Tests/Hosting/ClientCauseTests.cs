using System.Data.Common;
using SimGraph.Posix.Causes;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>This assembly stands for the client library of a server.</summary>
public sealed class ClientCauseTests
{
    private readonly FaultMark _crash = new("crash", new World(new() { Seed = 1 }).Harness, 1, default);

    [Theory]
    [InlineData("XX000", typeof(ClientCauseTests), true)]
    [InlineData("XX000", typeof(Assert), false)]
    [InlineData("23505", typeof(ClientCauseTests), false)]
    [InlineData("42601", typeof(ClientCauseTests), false)]
    public void An_impaired_server_explains_the_errors_of_its_client_but_no_wrong_statement(string state, Type client, bool isExplained) =>
        Assert.Equal(isExplained, IsExplained(new(new ServerException(state), default, Trail.Empty) { Clients = [(client, _crash)] }));

    [Fact]
    public void The_end_of_a_session_blames_no_statement() => Assert.True(IsExplained(
        new(new ServerException("22023", "FATAL"), default, Trail.Empty) { Clients = [(typeof(ClientCauseTests), _crash)] }));

    [Theory]
    [InlineData(1, true)]
    [InlineData(3, false)]
    public void A_mark_expires(int minutes, bool isExplained) => Assert.Equal(
        isExplained, IsExplained(new(new IOException(), TimeSpan.FromMinutes(minutes), new Trail { HasFailed = true, Fault = _crash })));

    private static bool IsExplained(ExceptionOrigin origin) =>
        new ExceptionCauses([origin], static _ => false).Of(origin.Exception) is not null;

    private sealed class ServerException(string state, string severity = "ERROR") : DbException
    {
        public string InvariantSeverity => severity;

        public override string SqlState => state;
    }
}
