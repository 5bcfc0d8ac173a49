using System.Data;
using System.Data.Common;
using System.Transactions;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Npgsql;
using SimGraph.Hosting.Contracts;
using SimGraph.SqlServerStandIn.Schema;

namespace SimGraph.SqlServerStandIn;

/// <summary>Reports what each session sends, and completes <see cref="SchemaGenerator"/> and <see cref="IdentityInsert"/>.</summary>
internal sealed class SessionInterceptor(StandInReports reports) : IDbConnectionInterceptor, IDbCommandInterceptor
{
    public InterceptionResult ConnectionOpening(DbConnection connection, ConnectionEventData eventData, InterceptionResult result)
    {
        if (connection.Database == ConnectionStrings.Unnamed)
        {
            reports.Replaced("a missing connection string");
        }

        if (connection is NpgsqlConnection postgres)
        {
            postgres.Notice -= OnNotice;
            postgres.Notice += OnNotice;
            postgres.StateChange -= OnStateChange;
            postgres.StateChange += OnStateChange;
        }

        return result;
    }

    public ValueTask<InterceptionResult> ConnectionOpeningAsync(
        DbConnection connection, ConnectionEventData eventData, InterceptionResult result, CancellationToken cancellationToken) =>
        new(ConnectionOpening(connection, eventData, result));

    public DbCommand CommandInitialized(CommandEndEventData eventData, DbCommand result)
    {
        if (eventData is { CommandSource: CommandSource.ExecuteSqlRaw, Context: { } context })
        {
            result.CommandText = IdentityInsert.Translate(result.CommandText, context.Model);
        }

        if (eventData.CommandSource != CommandSource.Migrations)
        {
            Report(result, eventData.Connection);
        }

        return result;
    }

    // Npgsql reads the types of a database at its first connection, before citext exists.
    public int NonQueryExecuted(DbCommand command, CommandExecutedEventData eventData, int result)
    {
        if (command.CommandText.Contains(SchemaGenerator.CreateTextType, StringComparison.Ordinal))
        {
            ((NpgsqlConnection)command.Connection!).ReloadTypes();
        }

        return result;
    }

    public ValueTask<int> NonQueryExecutedAsync(
        DbCommand command, CommandExecutedEventData eventData, int result, CancellationToken cancellationToken) =>
        new(NonQueryExecuted(command, eventData, result));

    // A TransactionScope keeps its locks after EF Core has closed the connection.
    private void Report(DbCommand command, DbConnection connection)
    {
        if (Transaction.Current is not { } scope)
        {
            reports.Sent(connection, command.CommandText, command.Transaction is not null);
            return;
        }

        reports.Sent(scope, command.CommandText, true);
        scope.TransactionCompleted += (_, _) => reports.Ended(scope);
    }

    private void OnStateChange(object connection, StateChangeEventArgs change)
    {
        if (change.CurrentState is ConnectionState.Closed or ConnectionState.Broken)
        {
            reports.Ended(connection);
        }
    }

    private void OnNotice(object sender, NpgsqlNoticeEventArgs sent)
    {
        if (sent.Notice.SqlState == SchemaGenerator.OmissionState)
        {
            reports.Omitted(sent.Notice.MessageText, sent.Notice.TableName is [_, ..] table ? [table] : []);
        }
    }
}
