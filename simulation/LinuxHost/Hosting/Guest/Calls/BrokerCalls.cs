using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Servers.Amqp;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.Amqp;
using SimGraph.Simulation.Network;

// AMQP has no turns: both ends send at any time, on many channels. No fault changes the length of the stream or the numbers of messages.
// A redelivery is the broker's own, because the consumer's acknowledgement becomes a request to requeue.

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Divides a connection to a broker into messages, and applies their faults.</summary>
internal sealed class BrokerCalls(WatchedConnection connection)
{
    private const int UnsettledMax = 4096;

    private readonly AmqpSession _session = new();
    private readonly List<(AmqpCommand Command, RunningCall Entry)> _unsettled = [], _returnable = [];
    private long _clientBytes, _serverBytes;
    private bool _isReset;

    public bool IsBusy => _unsettled.Exists(static one => one.Entry is { IsLogged: true, Call.Writes: true });

    public static bool Recognizes(ReadOnlySpan<byte> first) => first.StartsWith(AmqpFrames.Preface);

    public bool Intercepts(SimulatedConnection sender, ReadOnlySpan<byte> original)
    {
        if (_isReset)
        {
            return false;
        }

        byte[] bytes = [.. original];
        long offset = (sender.IsServer ? _serverBytes += bytes.Length : _clientBytes += bytes.Length) - bytes.Length;
        int passed = bytes.Length;
        foreach (AmqpCommand command in Caller.Unsimulated(() => _session.Read(!sender.IsServer, bytes)))
        {
            Span<byte> frame = command.Start < offset ? [] : bytes.AsSpan((int)(command.Start - offset));
            if (!Begin(command, frame) || !Settle(command, frame, sender.IsServer))
            {
                (_isReset, passed) = (true, (int)Math.Max(0, command.Start - offset));
                break;
            }
        }

        sender.Send(bytes.AsSpan(0, passed));
        if (_isReset)
        {
            sender.Outgoing.Lose(bytes.AsSpan(passed));
        }

        return true;
    }

    /// <summary>Returns false if the command is lost. Its frame is empty if a part has been sent earlier.</summary>
    private bool Begin(AmqpCommand command, Span<byte> frame)
    {
        bool isUnsent = !frame.IsEmpty;
        if (Caller.Unsimulated(() => AmqpCalls.Describe(command, isUnsent)) is not { } call)
        {
            return true;
        }

        RunningCall entry = connection.Begin(call, frame);
        CallAction? action = entry.ActionOn(CallPart.Request);
        switch (action)
        {
            case CallAction.Lose:
                return false;
            case CallAction.Refuse:
                connection.Client.Report(entry);
                command.Misdirect(frame);
                break;
            case CallAction.Hold:
                connection.Hold(entry, connection.ServerEnd);
                break;
        }

        if (call.Writes && action != CallAction.Refuse && !command.IsInTransaction)
        {
            entry.Call = Caller.Unsimulated(() => AmqpCalls.Accept(entry.Call, command.Content!));
        }

        if (command.IsMandatory)
        {
            _returnable.Add((command, entry));
            _returnable.RemoveRange(0, Math.Max(0, _returnable.Count - AmqpChannel.ReturnableMax));
        }

        if (command.IsAcknowledged || command.IsInTransaction)
        {
            if (_unsettled.Count >= UnsettledMax)
            {
                _unsettled.RemoveAt(0);
            }

            _unsettled.Add((command, entry));
        }

        return true;
    }

    /// <summary>Returns false if the answer is lost.</summary>
    private bool Settle(AmqpCommand answer, Span<byte> frame, bool isFromServer)
    {
        if (answer.Returned is { } returned && _returnable.Find(one => one.Command == returned).Entry is { } publish)
        {
            publish.Call = Caller.Unsimulated(() => AmqpCalls.Settle(publish.Call, returned, answer));
        }

        // The answer to a commit settles the messages of its transaction.
        bool commits = answer.Settled is [{ Method: AmqpMethod.TxCommit }];
        List<AmqpCommand> settled = commits ? answer.Settled[0].Settled : answer.Method == AmqpMethod.TxCommit ? [] : answer.Settled;
        Predicate<(AmqpCommand Command, RunningCall Entry)> ends = one => settled.Contains(one.Command);
        bool arrives = true, isFinal = !answer.IsInTransaction;
        foreach ((AmqpCommand message, RunningCall entry) in _unsettled.FindAll(ends))
        {
            bool isRefused = entry.ActionOn(CallPart.Request) == CallAction.Refuse;
            CallAction? action = entry.ActionOn(CallPart.Answer);
            if ((isRefused || action == CallAction.Refuse) && answer.Method == AmqpMethod.Ack && !frame.IsEmpty)
            {
                AmqpCommand.Negate(frame);
                if (isFromServer)
                {
                    connection.OnRefusing(entry);
                }
                else
                {
                    connection.Client.Report(entry);
                }
            }

            if (isFromServer && action == CallAction.Hold)
            {
                connection.Hold(entry, connection.ClientEnd);
            }

            arrives &= !(isFromServer && action == CallAction.Lose);
            entry.Call = !isFinal ? entry.Call : Caller.Unsimulated(() => isRefused || answer.IsError
                ? entry.Call with { Answer = "refused", IsError = true, Effect = null }
                : AmqpCalls.Settle(entry.Call, message, answer));
        }

        bool reopensChannel = answer.Method == AmqpMethod.ChannelOpen;
        _unsettled.RemoveAll(one => (isFinal && ends(one)) || (reopensChannel && one.Command.Channel == answer.Channel));
        return arrives;
    }
}
