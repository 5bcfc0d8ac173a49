using Microsoft.EntityFrameworkCore.Storage;
using Npgsql;

namespace SimGraph.SqlServerStandIn;

/// <summary>Retries as often and as long as <c>EnableRetryOnFailure</c> has asked for.</summary>
internal sealed class RetryingStrategy(ExecutionStrategy wanted, ExecutionStrategyDependencies dependencies)
    : ExecutionStrategy(dependencies, wanted.MaxRetryCount, wanted.MaxRetryDelay)
{
    /// <summary>A strategy that the application has written from scratch stays.</summary>
    public static IExecutionStrategy InPlaceOf(IExecutionStrategy wanted, ExecutionStrategyDependencies dependencies) =>
        wanted is ExecutionStrategy retrying && IsOfProvider(wanted.GetType()) ? new RetryingStrategy(retrying, dependencies) : wanted;

    // Unlike Npgsql, the provider for SQL Server does not repeat a command that has timed out.
    protected override bool ShouldRetryOn(Exception exception) =>
        exception is NpgsqlException { IsTransient: true, InnerException: not TimeoutException } or TimeoutException;

    private static bool IsOfProvider(Type? type) =>
        type is not null && (type.Assembly.GetName().Name == StandIn.Provider || IsOfProvider(type.BaseType));
}
