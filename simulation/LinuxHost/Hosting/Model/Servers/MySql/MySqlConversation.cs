using System.Text;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>
/// A connection to MySQL or MariaDB. A refused call gets a deadlock, so the server rolls its whole transaction back. For a transaction of
/// XA, see <see cref="MySqlXa"/>.
/// </summary>
internal sealed class MySqlConversation : Conversation
{
    private readonly TextCache<SqlStatement[]> _parts = SqlStatement.NewCache();
    private readonly MySqlDecoder _decoder = new();
    private readonly MySqlXa _xa = new();
    private bool _isInTransaction;

    // The server answers each of the commands that have replaced a refused one.
    private int _replacements;

    public static CallProtocol Traits { get; } = new("MySQL", ServerRole.Database) { IsSql = true };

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

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (_replacements > 0)
        {
            return MySqlPackets.PayloadsIn(answer).Count < _replacements ? null : answer.Length;
        }

        return IsCommand(request) && !IsEncrypted && Decode(request, answer).IsCut ? null : answer.Length;
    }

    public override ObservedCall? Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        (List<ProtocolMessage> messages, int[] positions, string[] statements, _) = Decode(request, answer);
        SqlStatement[] shapes = [.. statements.SelectMany(_parts.Get).Select(AsQuery)];
        bool isReplaceable = !IsEncrypted && messages.Count(static message => message.IsFromClient) == 1 && IsComplete(request);
        return shapes is [] ? null : Combine(statements.SelectMany(SqlText.ShapesOf), messages, positions) with
        {
            Statements = shapes,
            Writes = Array.Exists(shapes, static sql => sql.Facts.MayWrite),
            IsInTransaction = _isInTransaction,
            Faults = CallFault.OfRoundTrip(isReplaceable && _xa.AllowsDeadlock && CanDeadlock(shapes)),
        };
    }

    public override void OnAnswered(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        (List<ProtocolMessage> messages, _, string[] statements, _) = Decode(request, answer);
        SqlStatement[] shapes = [.. statements.SelectMany(_parts.Get)];
        if (_decoder.Login is not null && (_decoder.Capabilities & MySqlPackets.Compression) != 0)
        {
            Obstacle = CallGaps.Compressed;
        }

        _replacements = 0;
        if (request is [_, _, _, 0, MySqlPackets.ResetConnection or MySqlPackets.ChangeUser, ..])
        {
            _isInTransaction = false;
            _xa.End();
            return;
        }

        int? error = MySqlPackets.ErrorIn(answer);
        _xa.OnAnswered(request, shapes, error, hasFailed: messages.Exists(static message => message.IsError));
        bool isStillOpen = error != MySqlPackets.Deadlock && shapes.Aggregate(_isInTransaction, Transactions.IsOpenAfter);
        _isInTransaction = _xa.IsOpen || isStillOpen;
    }

    public override bool DependsOnRefusal(ReadOnlySpan<byte> request) => _xa.IsDoomed
        && request is [_, _, _, 0, MySqlPackets.Query or MySqlPackets.Prepare or MySqlPackets.Execute, ..]
        && MySqlPackets.PayloadsIn(request) is [_];

    public override byte[] MakeFail(ReadOnlySpan<byte> request)
    {
        string[] commands = _xa.IsDoomed ? _xa.InPlaceOf(ShapesIn(request)) : _xa.IsOpen ? _xa.InPlaceOfVictim() : ["ROLLBACK"];
        _replacements = commands.Length;
        return commands is [] ? [.. request] : [.. commands.SelectMany(QueryOf)];
    }

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer)
    {
        if (_xa.IsDoomed)
        {
            return _xa.Translate(ShapesIn(request), answer);
        }

        if (_xa.IsOpen)
        {
            _xa.Doom(answer);
        }

        return MySqlPackets.ErrorOf(MySqlPackets.Deadlock, "40001", "Deadlock found when trying to get lock; try restarting transaction");
    }

    protected override string TextOf(ProtocolMessage request) => SqlText.LineOf(request);

    private static bool IsCommand(ReadOnlySpan<byte> request) => request is [_, _, _, 0, not MySqlPackets.ChangeUser, ..];

    // Unlike in PostgreSQL, DO is a query whose result is discarded, as in DO RELEASE_LOCK('name').
    private static SqlStatement AsQuery(SqlStatement sql) => sql.Facts.Verb == "DO" ? new($"SELECT{sql.Text[2..]}") : sql;

    private byte[] QueryOf(string command)
    {
        byte[] noAttributes = (_decoder.Capabilities & MySqlPackets.QueryAttributes) != 0 ? [0, 1] : [];
        return MySqlPackets.Create(0, [MySqlPackets.Query, .. noAttributes, .. Encoding.Latin1.GetBytes(command)]);
    }

    private SqlStatement[] ShapesIn(ReadOnlySpan<byte> request) => [.. Decode(request, []).Statements.SelectMany(_parts.Get)];

    // No part of the batch is executed, so none of the statements before the victim may commit.
    private bool CanDeadlock(SqlStatement[] shapes) => Array.Find(shapes, static shape =>
            shape.Facts.Changes || shape.Facts.LocksRows || Transactions.IsBoundary(shape)) is { } first
        && (first.Facts.LocksRows || (_isInTransaction && first.Facts.Changes));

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
