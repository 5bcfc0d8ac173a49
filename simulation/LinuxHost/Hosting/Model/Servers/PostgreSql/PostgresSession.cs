using System.Buffers.Binary;
using System.Text;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>The simulator's own session with PostgreSQL. Its methods throw <see cref="DatabaseException"/>.</summary>
internal sealed class PostgresSession
{
    public const string ConcurrentUpdate = "40001";

    private const string LockTimeout = "55P03", Deadlock = "40P01";

    // Values must survive the way through text, whatever the application has configured for its role or database.
    private const string Settings = "-c client_encoding=UTF8 -c DateStyle=ISO -c extra_float_digits=3 -c standard_conforming_strings=on "
        + "-c lock_timeout=2s -c statement_timeout=0 -c idle_in_transaction_session_timeout=0 -c max_parallel_workers_per_gather=0 "
        + "-c synchronous_commit=off -c search_path=public -c row_security=off -c default_transaction_read_only=off";

    private const string NewerSettings = """
        select set_config(name, '0', false) from unnest(array['idle_session_timeout', 'transaction_timeout']) name
        where current_setting(name, true) <> '0'
        """;

    private readonly IServerLink _link;

    private PostgresSession(IServerLink link) => _link = link;

    private static ReadOnlySpan<byte> TlsRequest => [0, 0, 0, 8, 4, 210, 22, 47];

    public static PostgresSession Open(IDatabaseServer server, string database, PostgresPassword password, bool usesTls)
    {
        var session = new PostgresSession(server.Connect());
        try
        {
            if (usesTls)
            {
                session.StartTls();
            }

            session.LogIn(server, database, password);
            session.Query(NewerSettings);
            return session;
        }
        catch (DatabaseException)
        {
            session.Close();
            throw;
        }
    }

    /// <summary>Executes statements, and returns the rows of all of them.</summary>
    public List<string?[]> Query(string sql)
    {
        _link.Send(PostgresFrames.Create('Q', $"{sql}\0"));
        List<string?[]> rows = [];
        DatabaseException? failure = null;
        while (Receive() is (not 'Z' and var type, var body))
        {
            if (type == 'D')
            {
                rows.Add(ReadRow(body));
            }
            else if (type == 'E')
            {
                failure = ReadError(body);
            }
        }

        return failure is null ? rows : throw failure;
    }

    public void Close() => _link.Close();

    private static string?[] ReadRow(byte[] body)
    {
        var reader = new ByteReader(body);
        string?[] values = new string?[reader.Number(sizeof(short))];
        for (int i = 0; i < values.Length; i++)
        {
            long length = reader.Number(sizeof(int));
            values[i] = length == uint.MaxValue ? null : Encoding.UTF8.GetString(reader.Take(length));
        }

        return values;
    }

    private static DatabaseException ReadError(byte[] body)
    {
        string[] fields = Encoding.UTF8.GetString(body).Split('\0');
        string? code = Array.Find(fields, static one => one is ['C', ..])?[1..];
        string message = Array.Find(fields, static one => one is ['M', ..])?[1..] ?? "its server reports an error";
        return new DatabaseException(message) { Code = code, IsLocked = code is LockTimeout or Deadlock or ConcurrentUpdate };
    }

    private void StartTls()
    {
        _link.Send(TlsRequest);
        if (_link.Receive(1) is not [(byte)'S'])
        {
            throw new DatabaseException("its server offers no TLS") { Code = PostgresLogin.NotAuthorized };
        }

        _link.StartTls();
    }

    private void LogIn(IDatabaseServer server, string database, PostgresPassword password)
    {
        // The first message has no type, and begins with the version 3.0.
        string startup = $"\0\u0003\0\0user\0{password.User}\0database\0{database}\0options\0{Settings}\0\0";
        _link.Send(PostgresFrames.Create(default, startup).AsSpan(1));
        while (Receive() is (not 'Z' and var type, var body))
        {
            if (type == 'E')
            {
                throw ReadError(body);
            }

            if (type == 'R' && server.Compute(() => password.Answer(body)) is { } answer)
            {
                _link.Send(PostgresFrames.Create('p', answer));
            }
        }
    }

    private (char Type, byte[] Body) Receive()
    {
        byte[] header = _link.Receive(PostgresFrames.HeaderBytes);
        return ((char)header[0], _link.Receive(BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(1)) - sizeof(int)));
    }
}
