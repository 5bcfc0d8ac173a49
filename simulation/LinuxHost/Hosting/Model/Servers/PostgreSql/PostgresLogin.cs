using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Opens the simulator's sessions, if possible as the superuser, who sees all rows and can disable triggers.</summary>
internal sealed class PostgresLogin(IDatabaseServer server, DatabaseLogin application)
{
    public const string NotAuthorized = "28000";

    private const string WrongPassword = "28P01", NoPrivilege = "42501";

    private string? _refusal;

    /// <exception cref="DatabaseException">The server refuses each login, or the database.</exception>
    public PostgresSession Open()
    {
        string superuser = server.Variables.GetValueOrDefault(PostgreSqlSettings.User) is [_, ..] named ? named : "postgres";
        PostgresSession session = TryOpen(superuser) ?? TryOpen(application.User) ?? throw new DatabaseException(_refusal!)
        {
            Remedy = $"Set {PostgreSqlSettings.User} and {PostgreSqlSettings.Password} of the server to a superuser "
                + "that may log in from 127.0.0.1 without a certificate.",
        };

        // The role with the identifier 10 has created the cluster.
        if (session.Query("select pg_get_userbyid(10) where current_setting('is_superuser') = 'off'") is [[{ } owner]]
            && TryOpen(owner) is { } privileged)
        {
            session.Close();
            return privileged;
        }

        return session;
    }

    private PostgresSession? TryOpen(string user) => TryOpen(user, usesTls: false) ?? TryOpen(user, usesTls: true);

    private PostgresSession? TryOpen(string user, bool usesTls)
    {
        foreach (string password in server.Passwords(PostgreSqlSettings.Password))
        {
            try
            {
                return PostgresSession.Open(server, application.Database, new PostgresPassword(user, password), usesTls);
            }
            catch (DatabaseException failure) when (failure.Code is WrongPassword or NotAuthorized or NoPrivilege)
            {
                _refusal ??= failure.Message;
            }
        }

        return null;
    }
}
