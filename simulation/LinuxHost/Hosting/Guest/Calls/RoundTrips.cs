using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Divides a connection into requests and their answers, and applies the faults of these calls.</summary>
internal sealed class RoundTrips
{
    private const int BytesMax = 4 << 20;
    private const int UnansweredMax = 4096;

    private readonly WatchedConnection _connection;
    private readonly List<RoundTrip> _unanswered = [];
    private Conversation _conversation;
    private byte[] _plaintext = [];
    private bool _isReset;

    // The latest call whose own fault was a refusal.
    private RunningCall? _refused;

    public RoundTrips(WatchedConnection connection, Conversation conversation)
    {
        (_connection, _conversation) = (connection, conversation);
        FollowProtocol();
    }

    public bool IsBusy => _unanswered.Exists(static trip => trip.Call is { IsLogged: true });

    public Conversation Conversation => _conversation;

    public void OnPlaintext(byte[] plaintext) => _plaintext = _conversation.IsEncrypted ? [.. _plaintext, .. plaintext] : [];

    /// <summary>Returns true if the bytes are not to be transmitted.</summary>
    public bool Intercepts(SimulatedConnection sender, ReadOnlySpan<byte> bytes)
    {
        if (_unanswered is [{ Probe: null } first, ..]
            && (first.Request.Count + first.Answer.Count > BytesMax || _unanswered.Count > UnansweredMax))
        {
            Abandon(first);
        }

        return !_isReset && (sender.IsServer ? OnAnswer(bytes) : OnRequest(bytes));
    }

    // A stream is no call. The next request after it is observed again.
    private void Abandon(RoundTrip trip)
    {
        _unanswered.Clear();
        if (trip.Call is not null)
        {
            _connection.AddGap(CallGaps.TooLarge, trip.Call);
        }

        if (trip.IsAltered)
        {
            Reset(_connection.ServerEnd, trip.Received);
        }
    }

    // A connection may begin TLS, or change to a protocol that is not decoded.
    private void FollowProtocol()
    {
        if (_conversation is { Obstacle: { } obstacle } and not TurnConversation)
        {
            _conversation = new TurnConversation(obstacle);
        }
        else if (_conversation.IsEncrypted && _connection.Client.Program is HostedProcess process)
        {
            process.Tls.IsTapped = true;
        }
        else if (_conversation.IsEncrypted)
        {
            _conversation = new TurnConversation(CallGaps.Encrypted);
        }
    }

    private bool OnRequest(ReadOnlySpan<byte> bytes)
    {
        ReadOnlySpan<byte> readable = _conversation.IsEncrypted ? _plaintext : bytes;
        _plaintext = [];
        if (readable.IsEmpty)
        {
            return false;
        }

        if (_conversation.Obstacle is { } obstacle)
        {
            _connection.AddGap(obstacle, call: null);
        }

        bool isFirst = _unanswered is not [.., var last] || !Continues(last);
        RoundTrip trip = isFirst ? new RoundTrip() : _unanswered[^1];
        trip.Request.AddRange(readable);
        trip.IsSent = Caller.Unsimulated(() => _conversation.IsComplete(trip.Sent));
        if (isFirst)
        {
            Begin(trip);
        }
        else
        {
            ExtendFaults(trip);
        }

        if (trip.IsSent && !Caller.Unsimulated(() => _conversation.ExpectsAnswer(trip.Sent)))
        {
            Finish(trip, []);
        }

        switch (trip.Call?.ActionOn(CallPart.Request))
        {
            case CallAction.Lose:
                trip.Call.Call = trip.Call.Call with { Effect = null };
                Reset(_connection.ClientEnd, bytes);
                return true;
            case CallAction.Hold when isFirst:
                _connection.Hold(trip.Call, _connection.ServerEnd);
                return trip.DependsOnRefusal && Refuse(trip, bytes);
            case CallAction.Refuse:
                if (isFirst)
                {
                    _connection.Client.Report(_refused = trip.Call);
                }

                return Refuse(trip, bytes);
            case var _ when trip.DependsOnRefusal:
                return Refuse(trip, bytes);
            default:
                return TryHoldCommit(trip, bytes) || TryProbe(trip, bytes);
        }
    }

    // A client may send more before an altered answer, although its protocol is usually not pipelined. All answers then belong together.
    private bool Continues(RoundTrip trip) =>
        !trip.IsSent || _conversation is TurnConversation || (trip.IsAltered && !_conversation.Protocol.IsPipelined);

    private void Begin(RoundTrip trip)
    {
        // A refusal would overtake the answers to earlier requests. What a driver sends by itself may have no answer.
        trip.FollowsOthers = _unanswered.Exists(earlier => _conversation.Protocol.IsPipelined || earlier.Call is not null);
        if (!_conversation.Protocol.IsPipelined)
        {
            _unanswered.Clear();
        }

        if (Caller.Unsimulated(() => _conversation.SessionIn(trip.Sent)) is var (user, database))
        {
            _connection.OnSession(_conversation.Protocol, new(user, database, _conversation.Password));
        }

        if (Caller.Unsimulated(() => _conversation.Describe(trip.Sent, [])) is { } call)
        {
            call = trip.FollowsOthers ? call with { Faults = CallFault.OfRoundTrip(canBeRefused: false), HidesWrites = false } : call;
            bool mayFailLater = trip is { IsSent: false, FollowsOthers: false } && _conversation.CanFailAfterFirstWrite;
            trip.Call = _connection.Begin(call, trip.Sent, mayFailLater);
            if (_conversation.IsEncrypted && call.Writes)
            {
                _connection.AddGap(CallGaps.EncryptedAnswers, trip.Call);
            }
        }

        trip.DependsOnRefusal = _refused is not null && trip is { IsSent: true, FollowsOthers: false }
            && Caller.Unsimulated(() => _conversation.DependsOnRefusal(trip.Sent));
        _unanswered.Add(trip);
    }

    // A long call takes several writes, and any of them may complete the first statement that can be refused.
    private void ExtendFaults(RoundTrip trip)
    {
        if (trip is not { FollowsOthers: false, Probe: null, MayNeedRefusal: true, Call: { } running }
            || Caller.Unsimulated(() => _conversation.Describe(trip.Sent, [])) is not { } longer)
        {
            return;
        }

        if (_conversation.CanFailAfterFirstWrite)
        {
            running.Call = running.Call with { Faults = longer.Faults, HidesWrites = longer.HidesWrites };
        }
        else if (longer.Faults.Count > running.Call.Faults.Count)
        {
            _connection.AddGap(CallGaps.NotRefused, running);
        }
    }

    private bool TryHoldCommit(RoundTrip trip, ReadOnlySpan<byte> bytes)
    {
        if (trip.Call?.ActionOn(CallPart.Commit) != CallAction.Hold || !trip.Call.Call.HasImplicitCommit)
        {
            return false;
        }

        _connection.Client.Report(trip.Call);
        Send(_connection.ClientEnd, bytes[..^_conversation.ImplicitCommit.Length]);
        trip.Call.Hold(() =>
        {
            if (_connection.IsOpen)
            {
                Send(_connection.ClientEnd, _conversation.ImplicitCommit);
            }
        });
        return true;
    }

    private bool TryProbe(RoundTrip trip, ReadOnlySpan<byte> bytes)
    {
        if (_connection.Client.Watch is not { ProbesWrites: true }
            || trip is not { Probe: null, MayNeedRefusal: true, Call.Call.HidesWrites: true })
        {
            return false;
        }

        IWriteProbe? probe = Caller.Unsimulated(() => _conversation.ProbeWrites(trip.Sent));
        if (probe is null || trip.UnsentPartOf(probe.Request, bytes) is not { } rest || rest.Length > _connection.ClientEnd.Outgoing.Room)
        {
            _connection.AddGap(CallGaps.NotRefused, trip.Call);
            return false;
        }

        // The probe counts the messages of the answer from its beginning.
        probe.Filter(trip.Received);
        trip.Probe = probe;
        Send(_connection.ClientEnd, rest);
        return true;
    }

    private bool Refuse(RoundTrip trip, ReadOnlySpan<byte> bytes)
    {
        if (trip.FailsInServer)
        {
            return false;
        }

        if (Caller.Unsimulated(() => _conversation.MakeFail(trip.Sent)) is { } failing)
        {
            trip.FailsInServer = !trip.Sent.SequenceEqual(failing);
            if (trip.UnsentPartOf(failing, bytes) is { } rest)
            {
                Send(_connection.ClientEnd, rest);
            }
            else
            {
                Reset(_connection.ClientEnd, bytes);
            }

            return true;
        }

        _connection.ClientEnd.Outgoing.Discard(bytes);
        if (trip.IsSent)
        {
            Finish(trip, []);
        }

        return true;
    }

    private bool OnAnswer(ReadOnlySpan<byte> bytes)
    {
        if (_unanswered is [{ Probe: { } probe }, ..])
        {
            bytes = probe.Filter(bytes);
            Send(_connection.ServerEnd, bytes);
            Receive(bytes);
            return true;
        }

        return Receive(bytes);
    }

    // An answer that is lost or replaced is withheld until it is complete, because only then has the server executed the whole call.
    private bool Receive(ReadOnlySpan<byte> bytes)
    {
        bool isWithheld = false;
        for (ReadOnlySpan<byte> rest = bytes; !rest.IsEmpty && _unanswered is [var trip, ..];)
        {
            if (trip.Answer is [] && trip.Call?.ActionOn(CallPart.Answer) == CallAction.Hold)
            {
                _connection.Hold(trip.Call, _connection.ClientEnd);
            }

            // The client may wait for an interim answer before it sends the rest.
            isWithheld = trip.IsRefused || (trip.LosesAnswer && trip.IsSent);
            trip.Answer.AddRange(rest);
            if (EndOfAnswer(trip) is not { } end)
            {
                break;
            }

            rest = trip.Received[end..];
            Finish(trip, trip.Received[..end].ToArray());
        }

        return isWithheld;
    }

    private int? EndOfAnswer(RoundTrip trip)
    {
        if (!trip.IsSent)
        {
            return null;
        }

        // The answer of a service may be a stream without an end. Only a log needs more than its beginning.
        bool endsAtOnce = _conversation.Protocol.Role == ServerRole.Service && trip.Call is not { IsLogged: true };
        return endsAtOnce ? trip.Answer.Count : Caller.Unsimulated(() => _conversation.EndOfAnswer(trip.Sent, trip.Received));
    }

    private void Finish(RoundTrip trip, byte[] answer)
    {
        _unanswered.Remove(trip);
        byte[] delivered = Caller.Unsimulated(() => trip.Complete(_conversation, answer));
        FollowProtocol();
        bool keepsAnswer = trip.DependsOnRefusal && delivered.AsSpan().SequenceEqual(answer);
        if (trip.IsRefused && !keepsAnswer)
        {
            _connection.OnRefusing(_refused!);
        }

        // The search for the cause of a failure omits a fault by the step of its event.
        if (trip.LosesAnswer && !trip.Call!.Client.World.OmitsFaults)
        {
            Reset(_connection.ServerEnd, delivered);
        }
        else if (trip.LosesAnswer || trip.IsRefused)
        {
            Send(_connection.ServerEnd, delivered);
        }
    }

    // No program sends the rest of what exceeds the window, so the call then fails with its connection.
    private void Send(SimulatedConnection sender, ReadOnlySpan<byte> bytes)
    {
        if (sender.Send(bytes) is var sent && sent < bytes.Length)
        {
            Reset(sender, bytes[sent..]);
        }
    }

    private void Reset(SimulatedConnection sender, ReadOnlySpan<byte> lost)
    {
        _unanswered.Clear();
        _isReset = true;
        sender.Outgoing.Lose(lost);
    }
}
