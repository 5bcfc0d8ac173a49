using System.Security.Claims;
using Microsoft.AspNetCore.Authorization;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner;

/// <summary>Lets a user with <see cref="GrantHeaders.AllPolicies"/> pass, where a policy reads permissions that no route assigns.</summary>
internal sealed class GrantedPolicies(IAuthorizationService inner) : IAuthorizationService
{
    public Task<AuthorizationResult> AuthorizeAsync(
        ClaimsPrincipal user, object? resource, IEnumerable<IAuthorizationRequirement> requirements) =>
        IsGranted(user) ? Task.FromResult(AuthorizationResult.Success()) : inner.AuthorizeAsync(user, resource, requirements);

    public Task<AuthorizationResult> AuthorizeAsync(ClaimsPrincipal user, object? resource, string policyName) =>
        IsGranted(user) ? Task.FromResult(AuthorizationResult.Success()) : inner.AuthorizeAsync(user, resource, policyName);

    private static bool IsGranted(ClaimsPrincipal user) => user.HasClaim(static claim =>
        claim.Subject?.AuthenticationType == GrantedLogins.Scheme && $"{claim.Type}={claim.Value}" == GrantHeaders.AllPolicies);
}
