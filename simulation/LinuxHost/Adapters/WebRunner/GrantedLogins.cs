using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner;

/// <summary>Gives a request the user and the claims that its <see cref="GrantHeaders"/> ask for.</summary>
internal sealed class GrantedLogins(IAuthenticationService inner, Action<string> replaced) : IAuthenticationService
{
    public const string Scheme = "SimGraph";

    public async Task<AuthenticateResult> AuthenticateAsync(HttpContext context, string? scheme)
    {
        string? user = context.Request.Headers[GrantHeaders.User], claims = context.Request.Headers[GrantHeaders.Claims];
        AuthenticateResult login = user is null ? await inner.AuthenticateAsync(context, scheme) : LogIn(user, scheme ?? Scheme);
        if (claims is null || !login.Succeeded)
        {
            return login;
        }

        replaced($"the rights of a user ({claims})");
        IEnumerable<Claim> granted =
            from claim in claims.Split(';', StringSplitOptions.TrimEntries)
            let parts = claim.Split('=', 2)
            from type in parts[0] == "role" ? ["role", ClaimTypes.Role] : new[] { parts[0] }
            select new Claim(type, parts[^1]);
        var principal = new ClaimsPrincipal([.. login.Principal.Identities, new ClaimsIdentity(granted, Scheme)]);
        return AuthenticateResult.Success(new(principal, login.Properties, login.Ticket.AuthenticationScheme));
    }

    public Task ChallengeAsync(HttpContext context, string? scheme, AuthenticationProperties? properties) =>
        inner.ChallengeAsync(context, scheme, properties);

    public Task ForbidAsync(HttpContext context, string? scheme, AuthenticationProperties? properties) =>
        inner.ForbidAsync(context, scheme, properties);

    public Task SignInAsync(HttpContext context, string? scheme, ClaimsPrincipal principal, AuthenticationProperties? properties) =>
        inner.SignInAsync(context, scheme, principal, properties);

    public Task SignOutAsync(HttpContext context, string? scheme, AuthenticationProperties? properties) =>
        inner.SignOutAsync(context, scheme, properties);

    private AuthenticateResult LogIn(string user, string scheme)
    {
        replaced("the login");
        string[] ofId = [ClaimTypes.NameIdentifier, ClaimTypes.Name, "sub", "oid", "id", "uid", "userId", "user_id", "preferred_username"];
        string mail = $"{user}@example.com";
        Claim[] claims = [.. ofId.Select(type => new Claim(type, user)), new(ClaimTypes.Email, mail), new("email", mail)];
        return AuthenticateResult.Success(new(new(new ClaimsIdentity(claims, Scheme)), scheme));
    }
}
