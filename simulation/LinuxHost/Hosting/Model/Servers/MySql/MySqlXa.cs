// After a deadlock, an XA transaction, such as that of a TransactionScope, can only be rolled back: further statements and the commit get
// error 1399 or 1614.

using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.MySql;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>
/// The XA transaction of a connection, which MySqlConnector uses for a <c>TransactionScope</c>. After a real deadlock it is doomed: its
/// changes and locks are gone, and the server refuses every use of a table, and the commit, until the client has ended it.
/// </summary>
/// <remarks>
/// No command dooms a transaction. So the server rolls it back, and begins and ends an empty one with the same identifier. That one is
/// idle, and the server itself refuses the same statements in it. Only its commit must be prevented, and the errors reworded.
/// </remarks>
internal sealed partial class MySqlXa
{
    // MariaDB executes such a comment, and so reports a syntax error. MySQL skips it.
    private const string FailsInMariaDb = "DO 0 /*M! ) */";

    private State _state;
    private string? _identifier;
    private bool _isMariaDb;

    private enum State
    {
        None,
        Active,

        /// <summary>It takes no more statements, because of <c>XA END</c> or a real deadlock.</summary>
        Idle,
        Doomed,
    }

    public bool IsOpen => _state != State.None;

    /// <summary>Whether it has got an injected deadlock.</summary>
    public bool IsDoomed => _state == State.Doomed;

    public bool AllowsDeadlock => _state == State.None || (_state == State.Active && _identifier is not null);

    private static byte[] RolledBack => MySqlPackets.ErrorOf(
        MySqlPackets.XaRolledBack, "XA102", "XA_RBDEADLOCK: Transaction branch was rolled back: deadlock was detected");

    private static byte[] RollbackOnly => MySqlPackets.ErrorOf(
        MySqlPackets.WrongXaState, "XAE07",
        "XAER_RMFAIL: The command cannot be executed when global transaction is in the  ROLLBACK ONLY state");

    [GeneratedRegex(
        """XA\s+(?:START|BEGIN)\s+((?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[^;'"])+)""",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Singleline)]
    private static partial Regex Start { get; }

    /// <param name="request">The bytes of a command.</param>
    /// <param name="shapes">Its statements.</param>
    /// <param name="error">The code of the error with which its answer begins.</param>
    /// <param name="hasFailed">Whether any of its statements has failed.</param>
    public void OnAnswered(ReadOnlySpan<byte> request, SqlStatement[] shapes, int? error, bool hasFailed)
    {
        foreach (string? verb in shapes.Select(VerbOf))
        {
            if (verb is "START" or "BEGIN" && error is null)
            {
                Match? start = Start.Matches(Encoding.Latin1.GetString(request)).LastOrDefault();
                (_state, _identifier) = (State.Active, start?.Groups[1].Value);
            }
            else if (verb is "END" && _state == State.Active)
            {
                _state = State.Idle;
            }
            else if (verb is "COMMIT" or "ROLLBACK" && (!hasFailed || error == MySqlPackets.XaRolledBack))
            {
                End();
            }
        }

        if (error == MySqlPackets.Deadlock && _state == State.Active)
        {
            _state = State.Idle;
        }
    }

    public void End() => _state = State.None;

    /// <summary>Returns the commands that have the effect of a deadlock.</summary>
    public string[] InPlaceOfVictim() =>
        [$"XA END {_identifier}", $"XA ROLLBACK {_identifier}", $"XA START {_identifier}", $"XA END {_identifier}", FailsInMariaDb];

    /// <param name="answers">The answers to <see cref="InPlaceOfVictim"/>.</param>
    public void Doom(ReadOnlySpan<byte> answers) =>
        (_state, _isMariaDb) = (State.Doomed, MySqlPackets.PayloadsIn(answers) is [.., [MySqlPackets.Error, ..]]);

    /// <summary>Returns what the server receives in place of a batch of a doomed transaction; nothing if it receives the batch.</summary>
    public string[] InPlaceOf(SqlStatement[] shapes) => FirstVerbOf(shapes) switch
    {
        "COMMIT" => [$"XA ROLLBACK {_identifier}"],

        // An idle transaction refuses this, and remains as it is.
        "PREPARE" => [$"XA END {_identifier}"],
        _ => [],
    };

    /// <summary>Returns the answer that a doomed transaction gets where the idle one has got the given answer.</summary>
    public byte[] Translate(SqlStatement[] shapes, ReadOnlySpan<byte> answer)
    {
        string? verb = FirstVerbOf(shapes);
        if (verb == "COMMIT")
        {
            return RolledBack;
        }

        if (MySqlPackets.ErrorIn(answer) != MySqlPackets.WrongXaState)
        {
            return [.. answer];
        }

        // MySQL names the deadlock at statements and at XA END, where MySqlConnector tolerates only that error.
        bool namesDeadlock = !_isMariaDb && verb != "PREPARE" && !Array.Exists(shapes, Transactions.IsBoundary);
        return namesDeadlock ? RolledBack : RollbackOnly;
    }

    private static string? VerbOf(SqlStatement shape) => shape.Text.ToUpperInvariant().Split(' ') is ["XA", var verb, ..] ? verb : null;

    private static string? FirstVerbOf(SqlStatement[] shapes) => shapes.Select(VerbOf).FirstOrDefault(static verb => verb is not null);
}
