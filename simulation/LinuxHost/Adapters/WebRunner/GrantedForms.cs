using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http;

namespace SimGraph.WebRunner;

// A real token needs a page with a form before each request, and again after each login. No metadata says which page that is.
/// <summary>Accepts every form, with or without an antiforgery token. It sets no cookie, which would look like a login.</summary>
internal sealed class GrantedForms(AntiforgeryOptions options, Action<string> replaced) : IAntiforgery
{
    public AntiforgeryTokenSet GetAndStoreTokens(HttpContext httpContext) => GetTokens(httpContext);

    public AntiforgeryTokenSet GetTokens(HttpContext httpContext) => new("any", "any", options.FormFieldName, options.HeaderName);

    public Task<bool> IsRequestValidAsync(HttpContext httpContext)
    {
        replaced("the check of antiforgery tokens");
        return Task.FromResult(true);
    }

    public Task ValidateRequestAsync(HttpContext httpContext) => IsRequestValidAsync(httpContext);

    public void SetCookieTokenAndHeader(HttpContext httpContext)
    {
    }
}
