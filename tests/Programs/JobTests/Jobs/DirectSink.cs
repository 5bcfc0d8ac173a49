using System.Data.Common;
using Dapper;
using Serilog.Core;
using Serilog.Events;

namespace Jobs;

/// <summary>Writes each entry into a table while its request waits. Serilog ignores a failure.</summary>
public sealed class DirectSink(DbDataSource source) : ILogEventSink
{
    public void Emit(LogEvent logEvent)
    {
        using DbConnection connection = source.CreateConnection();
        connection.Execute("INSERT INTO journal VALUES (@Text)", new { logEvent.MessageTemplate.Text });
    }
}
