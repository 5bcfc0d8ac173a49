using System.Security.Claims;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Bakery;

public sealed record Credentials(string Email, string Password);

public static class Accounts
{
    public static async Task<IResult> RegisterAsync(Credentials given, BakeryDb db, PasswordHasher<Customer> hasher)
    {
        var customer = new Customer { Email = given.Email };
        customer.PasswordHash = hasher.HashPassword(customer, given.Password);
        db.Customers.Add(customer);
        await db.SaveChangesAsync();
        return Results.Created();
    }

    public static async Task<IResult> LogInAsync(Credentials given, BakeryDb db, PasswordHasher<Customer> hasher)
    {
        Customer? customer = await db.Customers.SingleOrDefaultAsync(one => one.Email == given.Email);
        if (customer is null
            || hasher.VerifyHashedPassword(customer, customer.PasswordHash, given.Password) == PasswordVerificationResult.Failed)
        {
            return Results.Unauthorized();
        }

        return Results.SignIn(new(new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, $"{customer.Id}")], "password")));
    }

    public static int IdOf(ClaimsPrincipal user) => int.Parse(user.FindFirstValue(ClaimTypes.NameIdentifier)!);
}
