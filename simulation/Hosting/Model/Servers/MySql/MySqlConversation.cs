using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>A connection to MySQL or MariaDB. A refused call gets a deadlock, so the server rolls its whole transaction back.</summary>
internal sealed class MySqlConversation : Conversation
{
    private const ushort Deadlock = 1213;

    private readonly MySqlDecoder _decoder = new();
    private bool _isInTransaction;

    public static CallProtocol Traits { get; } = new("MySQL", ServerRole.Database) { HasRows = true };

    public override CallProtocol Protocol => Traits;

    public override bool IsInTransaction => _isInTransaction;

    public override bool Recognizes(ReadOnlySpan<byte> first) => MySqlPackets.IsLogin(first);

    public override bool AsksForTls(ReadOnlySpan<byte> first) => MySqlPackets.AsksForTls(first);

    // The first command shows that the login has succeeded.
    public override (string User, string Database)? SessionIn(ReadOnlySpan<byte> request) => IsCommand(request) ? _decoder.Login : null;

    public override bool IsComplete(ReadOnlySpan<byte> request)
    {
        var reader = new ByteReader(request);
        while (reader.HasMore)
        {
            reader.Packet();
        }

        return !reader.IsCut || (_decoder.Login is not null && (_decoder.Capabilities & MySqlPackets.Compression) != 0);
    }

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) =>
        IsCommand(request) && !IsEncrypted && Decode(request, answer).IsCut ? null : answer.Length;

    public override ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        (List<ProtocolMessage> messages, int[] positions, string[] statements, _) = Decode(request, answer);
        string[] shapes = [.. statements.SelectMany(SqlText.WholeShapesOf)];
        bool isReplaceable = !IsEncrypted && messages.Count(static message => message.IsFromClient) == 1 && IsComplete(request);
        return shapes is [] ? null : Combine(statements.SelectMany(SqlText.ShapesOf), messages, positions) with
        {
            Statements = shapes,
            Writes = Array.Exists(shapes, SqlText.MayWrite),
            IsInTransaction = _isInTransaction,
            Faults = CallFault.OfRoundTrip(isReplaceable && CanDeadlock(shapes)),
        };
    }

    public override void OnAnswered(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        IEnumerable<string> shapes = Decode(request, answer).Statements.SelectMany(SqlText.WholeShapesOf);
        if (_decoder.Login is not null && (_decoder.Capabilities & MySqlPackets.Compression) != 0)
        {
            Obstacle = CallGaps.Compressed;
        }

        _isInTransaction = shapes.Aggregate(_isInTransaction, SqlText.IsInTransactionAfter);
        _isInTransaction &= request is not [_, _, _, 0, MySqlPackets.ResetConnection or MySqlPackets.ChangeUser, ..]
            && answer is not [_, _, _, 1, MySqlPackets.Error, Deadlock & 0xFF, Deadlock >> 8, ..];
    }

    public override byte[] MakeFail(ReadOnlySpan<byte> request)
    {
        byte[] noAttributes = (_decoder.Capabilities & MySqlPackets.QueryAttributes) != 0 ? [0, 1] : [];
        return MySqlPackets.Create(0, [MySqlPackets.Query, .. noAttributes, .. "ROLLBACK"u8]);
    }

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) => MySqlPackets.Create(1, [
        MySqlPackets.Error, .. BitConverter.GetBytes(Deadlock),
        .. "#40001Deadlock found when trying to get lock; try restarting transaction"u8,
    ]);

    protected override string TextOf(ProtocolMessage request) => SqlText.LineOf(request);

    private static bool IsCommand(ReadOnlySpan<byte> request) => request is [_, _, _, 0, not MySqlPackets.ChangeUser, ..];

    // No part of the batch is executed, so none of the statements before the victim may commit.
    private bool CanDeadlock(string[] shapes) => Array.Find(shapes, static shape =>
            SqlText.Changes(shape) || SqlText.LocksRows(shape) || SqlText.BeginsOrEndsTransaction(shape)) is { } first
        && (SqlText.LocksRows(first) || (_isInTransaction && SqlText.Changes(first)));

    private (List<ProtocolMessage> Messages, int[] Positions, string[] Statements, bool IsCut) Decode(
        ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        var client = new ByteReader(request);
        var server = new ByteReader(IsEncrypted ? [] : answer);
        List<ProtocolMessage> messages = [];
        List<(int Position, MySqlStatement Statement)> executed = _decoder.Read(ref client, ref server, messages);
        string[] statements = [.. executed.Select(static one => one.Statement.Sql)];
        return (messages, [.. executed.Select(static one => one.Position)], statements, server.IsCut);
    }
}
