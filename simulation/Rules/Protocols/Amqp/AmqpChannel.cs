using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.Amqp;

/// <summary>Pairs the commands of a channel, and returns their <see cref="AmqpCommand.Text"/>.</summary>
internal sealed class AmqpChannel
{
    /// <summary>Without confirms, nothing says that a message will not be returned, so only the latest ones are remembered.</summary>
    public const int ReturnableMax = 1024;

    private const int WaitingMax = 100_000;
    private const int FirstErrorCode = 300;

    private readonly Dictionary<string, AmqpCommand> _consumers = new(StringComparer.Ordinal);
    private readonly List<AmqpCommand> _requests = [], _published = [], _delivered = [], _returnable = [], _uncommitted = [];
    private bool _confirms, _hasTransactions;
    private long _publishedCount;
    private AmqpCommand? _declaration;

    /// <summary>The next channel with the same number.</summary>
    public AmqpChannel Successor => field ??= new AmqpChannel();

    public string? OnClient(AmqpCommand command)
    {
        var reader = new ByteReader(command.Arguments);
        _confirms |= command.Method == AmqpMethod.ConfirmSelect;
        _hasTransactions |= command.Method == AmqpMethod.TxSelect;
        switch (command.Method)
        {
            case AmqpMethod.Publish:
                reader.Take(2);
                (command.Address, command.IsAcknowledged, command.IsInTransaction) = (Route(ref reader), _confirms, _hasTransactions);
                command.IsMandatory = (reader.Number(1) & 1) != 0;
                Keep(_returnable, command, command.IsMandatory);
                Take(_returnable, 0, Math.Max(0, _returnable.Count - ReturnableMax));
                command.Tag = _confirms ? ++_publishedCount : 0;
                Keep(_published, command, _confirms || _hasTransactions);
                return $"publish {command.Address} {command.Content!.Show(command.Address)}"
                    + (command.Content.IsPersistent ? null : " (transient)");
            case AmqpMethod.Ack or AmqpMethod.Nack or AmqpMethod.Reject:
                return AcknowledgeDeliveries(command);
            case AmqpMethod.Recover or AmqpMethod.RecoverAsync:
                command.Settled = Take(_delivered, 0, _delivered.Count);
                return "requeue all";
            case AmqpMethod.TxCommit or AmqpMethod.TxRollback:
                EndTransaction(command);
                Keep(_requests, command, waits: true);
                return command.Method == AmqpMethod.TxCommit ? "commit" : "rollback";
            default:
                return Request(command, ref reader);
        }
    }

    public string? OnServer(AmqpCommand command)
    {
        var reader = new ByteReader(command.Arguments);
        AmqpCommand? request = Answer(command, RequestOf(command.Method));
        switch (command.Method)
        {
            case AmqpMethod.Ack or AmqpMethod.Nack:
                Acknowledge(command, _published);
                _returnable.RemoveAll(command.Settled.Contains);
                command.IsError = command.Method == AmqpMethod.Nack;
                return command.IsError ? "refused (nack)" : "confirmed";
            case AmqpMethod.Deliver or AmqpMethod.GetOk:
                request = command.Method == AmqpMethod.Deliver ? _consumers.GetValueOrDefault(Text(ref reader)) : request;
                return Deliver(command, request, ref reader);
            case AmqpMethod.ConsumeOk when request is not null:
                _consumers[Text(ref reader)] = request;
                return "ok";
            case AmqpMethod.QueueDeclareOk:
                (string queue, bool isNamedByBroker) = (Text(ref reader), request is { Address: [] });
                request?.Address = queue;
                return (isNamedByBroker ? $"{queue}, " : null) + MessageText.Count(reader.Number(4), "message");
            case AmqpMethod.GetEmpty:
                return "empty";
            case AmqpMethod.Return:
                return Return(command, ref reader);
            case AmqpMethod.ConnectionClose or AmqpMethod.ChannelClose when reader.Number(2) is >= FirstErrorCode and var code:
                string reason = Text(ref reader);
                Refuse(command, unchecked((AmqpMethod)reader.Number(4)));
                command.IsError = true;
                return $"close {code} {reason}";
            case AmqpMethod.ConnectionBlocked:
                return $"blocked: {Text(ref reader)}";
            case AmqpMethod.ConnectionUnblocked:
                return "unblocked";
            case AmqpMethod.Cancel:
                return "cancel the consumer";
            default:
                return request is null ? null : "ok";
        }
    }

    private static string Text(ref ByteReader reader) => MessageText.Decode(reader.Take(reader.Number(1)));

    private static string Route(ref ByteReader reader)
    {
        string exchange = Text(ref reader), key = Text(ref reader);
        return exchange is [] || key is [] ? exchange + key : $"{exchange}/{key}";
    }

    private static AmqpMethod RequestOf(AmqpMethod answer) => answer switch
    {
        AmqpMethod.GetEmpty => AmqpMethod.Get,
        AmqpMethod.ExchangeUnbindOk => AmqpMethod.ExchangeUnbind,
        _ => answer - 1,
    };

    private static void Keep(List<AmqpCommand> waiting, AmqpCommand command, bool waits)
    {
        if (waits && waiting.Count < WaitingMax)
        {
            waiting.Add(command);
        }
    }

    private static List<AmqpCommand> Take(List<AmqpCommand> waiting, int start, int count)
    {
        List<AmqpCommand> taken = waiting.GetRange(start, count);
        waiting.RemoveRange(start, count);
        return taken;
    }

    private static string Acknowledge(AmqpCommand command, List<AmqpCommand> waiting)
    {
        var reader = new ByteReader(command.Arguments);
        (long tag, long bits) = (reader.Number(8), reader.Number(1));
        (bool isMultiple, bool requeues) = command.Method == AmqpMethod.Reject ? (false, bits != 0) : ((bits & 1) != 0, (bits & 2) != 0);
        int end = waiting.TakeWhile(message => message.Tag <= tag || tag == 0).Count();
        int start = isMultiple ? 0 : waiting.Take(end).Count(message => message.Tag != tag);
        command.Settled = Take(waiting, start, end - start);
        string verb = command.Method == AmqpMethod.Ack ? "ack" : requeues ? "requeue" : "reject";
        return $"{verb} {(isMultiple ? "up to " : null)}#{tag}";
    }

    private string AcknowledgeDeliveries(AmqpCommand command)
    {
        string text = Acknowledge(command, _delivered);
        command.IsInTransaction = _hasTransactions;
        foreach (AmqpCommand delivery in _hasTransactions ? command.Settled : [])
        {
            delivery.Outcome = command;
            Keep(_uncommitted, delivery, waits: true);
        }

        return text;
    }

    // A rollback abandons acknowledgements too. Their messages are not delivered again, but wait for another acknowledgement.
    private void EndTransaction(AmqpCommand end)
    {
        end.Settled = Take(_published, 0, _published.Count);
        List<AmqpCommand> acknowledged = Take(_uncommitted, 0, _uncommitted.Count);
        if (end.Method == AmqpMethod.TxCommit)
        {
            end.Settled.AddRange(acknowledged);
            return;
        }

        acknowledged.ForEach(static delivery => delivery.Outcome = null);
        _delivered.AddRange(acknowledged);
        _delivered.Sort(static (one, other) => one.Tag.CompareTo(other.Tag));
        _returnable.RemoveAll(end.Settled.Contains);
    }

    // A return has no number, but repeats its message. It precedes the confirm, which is positive nevertheless.
    private string Return(AmqpCommand command, ref ByteReader reader)
    {
        (long code, string reason, string address) = (reader.Number(2), Text(ref reader), Route(ref reader));
        int index = _confirms ? _returnable.FindIndex(IsSame) : _returnable.FindLastIndex(IsSame);
        (command.IsError, command.Returned) = (true, index < 0 ? null : Take(_returnable, index, 1)[0]);
        command.Returned?.Outcome = command;
        return $"return {code} {reason}: {address}";

        bool IsSame(AmqpCommand sent) =>
            (sent.Address, sent.Content!.Id, sent.Content.Body.Hash) == (address, command.Content!.Id, command.Content.Body.Hash);
    }

    private AmqpCommand? Answer(AmqpCommand answer, AmqpMethod asked) =>
        _requests is [var first, ..] && first.Method == asked ? (answer.Settled = Take(_requests, 0, 1))[0] : null;

    // The broker names the method that has failed, but not which of several messages.
    private void Refuse(AmqpCommand close, AmqpMethod failed)
    {
        Answer(close, failed);
        if (failed == AmqpMethod.Publish && _published is [_])
        {
            close.Settled = Take(_published, 0, 1);
        }
    }

    private string Deliver(AmqpCommand command, AmqpCommand? consumer, ref ByteReader reader)
    {
        (command.Tag, bool isRepeated, string route) = (reader.Number(8), reader.Number(1) != 0, Route(ref reader));
        string? queue = (consumer?.Declaration ?? consumer)?.Address;
        (command.Address, command.IsAcknowledged) = (queue ?? route, consumer is { IsAcknowledged: true });
        Keep(_delivered, command, command.IsAcknowledged);
        return $"deliver {command.Address} #{command.Tag} {command.Content!.Show($"{command.Address} {route}")}"
            + (isRepeated ? " (redelivered)" : null);
    }

    // Each of these requests has a reserved number, some names, and bits, one of which says that it needs no answer.
    private string? Request(AmqpCommand command, ref ByteReader reader)
    {
        (string? verb, int nameCount, int noWait) = command.Method switch
        {
            AmqpMethod.ExchangeDeclare => ("declare exchange", 2, 16),
            AmqpMethod.ExchangeDelete => ("delete exchange", 1, 2),
            AmqpMethod.ExchangeBind => ("bind exchange", 3, 1),
            AmqpMethod.ExchangeUnbind => ("unbind exchange", 3, 1),
            AmqpMethod.QueueDeclare => ("declare queue", 1, 16),
            AmqpMethod.QueueBind => ("bind", 3, 1),
            AmqpMethod.QueueUnbind => ("unbind", 3, 0),
            AmqpMethod.QueuePurge => ("purge", 1, 1),
            AmqpMethod.QueueDelete => ("delete queue", 1, 4),
            AmqpMethod.Consume => ("consume", 2, 8),
            AmqpMethod.Get => ("get", 1, 0),
            _ => (null, 0, 0),
        };
        if (verb is null)
        {
            return null;
        }

        reader.Take(2);
        List<string> names = [];
        while (names.Count < nameCount)
        {
            names.Add(Text(ref reader));
        }

        // An empty name means the queue that the channel has declared last.
        if (command.Method == AmqpMethod.QueueDeclare)
        {
            (_declaration, command.Address) = (command, names[0]);
        }
        else if (command.Method > AmqpMethod.QueueDeclare && names[0] is [])
        {
            (command.Declaration, names[0]) = (_declaration, _declaration?.Address ?? string.Empty);
        }

        long bits = reader.Number(1);
        Keep(_requests, command, (bits & noWait) == 0);
        if (command.Method is not (AmqpMethod.Consume or AmqpMethod.Get))
        {
            const int PassiveOrDurable = 3;
            bool isTransient = command.Method is AmqpMethod.QueueDeclare or AmqpMethod.ExchangeDeclare && (bits & PassiveOrDurable) == 0;
            return $"{verb} {string.Join(' ', names)}{(isTransient ? " (transient)" : null)}";
        }

        if (names is [_, var tag])
        {
            _consumers[tag] = command;
        }

        (command.Address, command.IsAcknowledged) = (names[0], (bits & (command.Method == AmqpMethod.Get ? 1 : 2)) == 0);
        return $"{verb} {names[0]}{(command.IsAcknowledged ? null : " (auto-ack)")}";
    }
}
