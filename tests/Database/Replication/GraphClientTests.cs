// Runs the client against misbehaving servers in virtual time, to check how long it waits and when it reports an unknown outcome.

using System.Buffers;
using SimGraph.Replication.Client;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class GraphClientTests
{
    private const int Port = 7000;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);
    private static readonly GraphCommand Command = new(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));

    private enum Behaviour
    {
        NeverAnswersHandshake,
        NeverAnswersWrites,
        RefusesWrites,
        IsNeverLeader,
        ForgetsSessions,
    }

    [Theory]
    [InlineData((int)Behaviour.NeverAnswersWrites)]
    public void A_write_that_was_sent_and_not_answered_has_an_unknown_outcome_at_the_timeout(int behaviour)
    {
        (Exception? ended, TimeSpan took) = Write((Behaviour)behaviour, static options => options, CancelNever);

        Assert.IsType<OutcomeUnknownException>(ended);
        AssertNear(Timeout, took);
    }

    [Theory]
    [InlineData((int)Behaviour.NeverAnswersHandshake)]
    [InlineData((int)Behaviour.IsNeverLeader)]
    [InlineData((int)Behaviour.ForgetsSessions)]
    public void A_write_that_never_reached_a_log_fails_at_the_timeout(int behaviour)
    {
        (Exception? ended, TimeSpan took) = Write((Behaviour)behaviour, static options => options, CancelNever);

        Assert.IsType<TimeoutException>(ended);
        AssertNear(Timeout, took);
    }

    [Fact]
    public void A_write_that_is_cancelled_after_it_was_sent_is_unknown_at_once()
    {
        (Exception? ended, TimeSpan took) = Write(Behaviour.NeverAnswersWrites, static options => options, TimeSpan.FromSeconds(1));

        Assert.IsType<OutcomeUnknownException>(ended);
        AssertNear(TimeSpan.FromSeconds(1), took);
    }

    [Fact]
    public void A_write_that_is_cancelled_before_it_was_sent_is_cancelled()
    {
        (Exception? ended, TimeSpan took) = Write(Behaviour.IsNeverLeader, static options => options, TimeSpan.FromSeconds(1));

        Assert.IsAssignableFrom<OperationCanceledException>(ended);
        AssertNear(TimeSpan.FromSeconds(1), took);
    }

    [Theory]
    [InlineData((int)Behaviour.IsNeverLeader, false)]
    [InlineData((int)Behaviour.NeverAnswersHandshake, true)]
    public void A_cancelled_wait_for_a_retry_a_shared_connection_or_a_turn_throws_TaskCanceledException(int behaviour, bool isShared)
    {
        var ended = new List<Exception?>();

        Run((Behaviour)behaviour, async (own, platform) =>
        {
            var shared = new SharedConnections(platform, new ClientOptions { Addresses = [new NetworkAddress("server", Port)] });
            GraphClient client = isShared ? shared.CreateClient() : own;
            using var deadline = Deadline.After(platform.Clock, TimeSpan.FromMilliseconds(200), CancellationToken.None);
            Task first = client.WriteAsync(Command, deadline.Token);
            Task queued = client.WriteAsync(Command, deadline.Token);
            ended.Add(await Record.ExceptionAsync(() => first));
            ended.Add(await Record.ExceptionAsync(() => queued));
            ended.Add(await Record.ExceptionAsync(() => client.WriteAsync(Command, deadline.Token)));
            await client.StopAsync();
            await shared.StopAsync();
        }, static options => options with { RetryDelayMin = TimeSpan.FromSeconds(1), RetryDelayMax = TimeSpan.FromSeconds(1) });

        Assert.Equal(
            [typeof(TaskCanceledException), typeof(TaskCanceledException), typeof(OperationCanceledException)],
            ended.Select(static exception => exception?.GetType()));
    }

    [Fact]
    public void A_write_that_the_cluster_refuses_is_a_failure_at_once()
    {
        (Exception? ended, _) = Write(Behaviour.RefusesWrites, static options => options, CancelNever);

        Assert.IsType<RequestRefusedException>(ended);
    }

    [Fact]
    public void Queued_operations_have_the_same_timeout_and_their_number_is_bounded()
    {
        var ended = new List<(Exception? Exception, TimeSpan At)>();

        Run(Behaviour.NeverAnswersWrites, async (client, platform) =>
        {
            Task<Exception?>[] writes = [.. Enumerable.Range(0, 4).Select(_ => EndOfAsync(client, ended, platform))];
            foreach (Task<Exception?> write in writes)
            {
                await write;
            }
        }, static options => options with { OperationsMax = 3 });

        Assert.Equal(4, ended.Count);
        Assert.IsType<RequestRefusedException>(ended[0].Exception);
        Assert.Equal(1, ended.Count(end => end.Exception is OutcomeUnknownException));
        Assert.Equal(2, ended.Count(end => end.Exception is TimeoutException));
        Assert.All(ended, end => Assert.True(end.At <= Timeout + TimeSpan.FromMilliseconds(100), $"{end}"));
    }

    private static TimeSpan? CancelNever => null;

    private static void AssertNear(TimeSpan expected, TimeSpan took) =>
        Assert.InRange(took, expected - TimeSpan.FromMilliseconds(50), expected + TimeSpan.FromMilliseconds(50));

    private static async Task<Exception?> EndOfAsync(
        GraphClient client, List<(Exception? Exception, TimeSpan At)> ended, IPlatform platform)
    {
        TimeSpan begin = platform.Clock.Elapsed();
        Exception? exception = await Record.ExceptionAsync(() => client.WriteAsync(Command, CancellationToken.None));
        ended.Add((exception, platform.Clock.Elapsed() - begin));
        return exception;
    }

    private static (Exception? Ended, TimeSpan Took) Write(
        Behaviour behaviour, Func<ClientOptions, ClientOptions> configure, TimeSpan? cancelAfter)
    {
        Exception? ended = null;
        TimeSpan took = default;
        Run(behaviour, async (client, platform) =>
        {
            TimeSpan begin = platform.Clock.Elapsed();
            using Deadline? deadline = cancelAfter is { } after ? Deadline.After(platform.Clock, after, CancellationToken.None) : null;
            try
            {
                await client.WriteAsync(Command, deadline?.Token ?? CancellationToken.None);
            }
            catch (Exception exception)
            {
                ended = exception;
            }

            took = platform.Clock.Elapsed() - begin;
        }, configure);
        return (ended, took);
    }

    private static void Run(Behaviour behaviour, Func<GraphClient, IPlatform, Task> use, Func<ClientOptions, ClientOptions> configure)
    {
        RunResult result = Worlds.Run(1, async (world, harness) =>
        {
            Machine server = world.AddMachine("server", new MachineOptions());
            server.Boot((platform, stop) => ServeAsync(platform, behaviour, stop));
            Machine machine = world.AddMachine("client", new MachineOptions());
            Incarnation process = machine.Boot(async (platform, _) =>
            {
                var options = new ClientOptions { Addresses = [new NetworkAddress("server", Port)], OperationLimit = Timeout };
                var client = new GraphClient(platform, configure(options));
                await use(client, platform);
                await client.StopAsync();
            });
            await process.Exited;
            await server.StopAsync(Worlds.StopTimeout);
        });
        Assert.Null(result.Violation);
    }

    private static async Task ServeAsync(IPlatform platform, Behaviour behaviour, CancellationToken stop)
    {
        await using IListener listener = await platform.Network.ListenAsync(new NetworkAddress("server", Port), stop);
        try
        {
            while (true)
            {
                // The only client reconnects after abandoning a connection, so serving one connection at a time is enough.
                await using IConnection connection = await listener.AcceptAsync(stop);
                try
                {
                    await ConverseAsync(connection, behaviour, stop);
                }
                catch (NetworkException)
                {
                    // The client closed the connection.
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The test has ended.
        }
    }

    private static async Task ConverseAsync(IConnection connection, Behaviour behaviour, CancellationToken stop)
    {
        var reader = new FrameReader(connection, FrameFormat.DefaultPayloadMax);
        var writer = new FrameWriter();
        while (await reader.FillAsync(stop))
        {
            while (reader.TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload))
            {
                writer.Clear();
                if (kind == FrameKind.HandshakeRequest)
                {
                    if (behaviour != Behaviour.NeverAnswersHandshake)
                    {
                        writer.Write(new HandshakeReply(HandshakeRequest.CurrentVersion, 1, HandshakeVerdict.Accepted, string.Empty));
                    }
                }
                else if (Answer(ClientRequest.Decode(payload.Span), behaviour) is { } response)
                {
                    writer.Write(response);
                }

                if (writer.Length > 0)
                {
                    await connection.WriteAsync(writer.Written, stop);
                }
            }
        }
    }

    private static ClientResponse? Answer(ClientRequest request, Behaviour behaviour)
    {
        if (behaviour == Behaviour.IsNeverLeader)
        {
            return new ClientResponse(request.Id, ResponseStatus.NotLeader, LeaderHint.Encode(null));
        }

        if (ClientCommand.Decode(request.Body).Kind == ClientCommandKind.OpenSession)
        {
            return new ClientResponse(request.Id, ResponseStatus.Done, Encoded(ClientResult.SessionOpened(5)));
        }

        return behaviour switch
        {
            Behaviour.RefusesWrites => new ClientResponse(request.Id, ResponseStatus.Invalid, "no"u8.ToArray()),
            Behaviour.ForgetsSessions =>
                new ClientResponse(request.Id, ResponseStatus.Done, Encoded(ClientResult.SessionExpired)) { Index = 6 },
            _ => null,
        };
    }

    private static byte[] Encoded(ClientResult result)
    {
        var buffer = new ArrayBufferWriter<byte>();
        result.Encode(buffer);
        return buffer.WrittenSpan.ToArray();
    }
}
